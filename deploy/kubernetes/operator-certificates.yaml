# What the operator needs besides with --webhook-certs=self.
# Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
#   make access
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-operator-certificates
  namespace: fleetgate-system
rules:
  # The CA and the serving certificate.
  - apiGroups: [""]
    resources:
      - secrets
    resourceNames: [fleetgate-webhook-tls]
    verbs: [get, create, patch]
  # Who has to serve a new one before the old CA goes.
  - apiGroups: [discovery.k8s.io]
    resources:
      - endpointslices
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-operator-certificates
  namespace: fleetgate-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fleetgate-operator-certificates
subjects:
  - kind: ServiceAccount
    name: fleetgate-operator
    namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator-certificates
rules:
  # A caBundle that somebody overwrites is noticed at once,
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - validatingwebhookconfigurations
    verbs: [list, watch]
  # and written anew.
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - validatingwebhookconfigurations
    resourceNames: [fleetgate, fleetgate-tenants]
    verbs: [patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator-certificates
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-operator-certificates
subjects:
  - kind: ServiceAccount
    name: fleetgate-operator
    namespace: fleetgate-system
