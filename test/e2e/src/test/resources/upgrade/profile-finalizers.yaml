# The chart of 0.1.0 lacks this permission, which OwnerReferencesPermissionEnforcement requires.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: profile-finalizers}
rules:
  - {apiGroups: [solar.opendefense.cloud], resources: [profiles/finalizers], verbs: [update]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: profile-finalizers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: profile-finalizers}
subjects: [{kind: ServiceAccount, name: fleetgate-operator, namespace: fleetgate-system}]
