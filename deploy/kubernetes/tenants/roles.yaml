# Who provisions tenants, and with which rights. Never without policies.yaml, which says what the delegate may grant.
# Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
#   make access
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fleetgate-provisioner
  namespace: fleetgate-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fleetgate-tenant-delegate
  namespace: fleetgate-system
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-tenant-reader
rules:
  # Who claims which namespace, and what lives there,
  - apiGroups: [openbao.org]
    resources:
      - openbaoclusters
      - openbaorestores
      - openbaotenants
    verbs: [list, watch]
  # whether it exists, and its labels,
  - apiGroups: [""]
    resources:
      - namespaces
    verbs: [list, watch]
  # its quota,
  - apiGroups: [""]
    resources:
      - resourcequotas
    resourceNames: [openbao-operator-tenant-quota]
    verbs: [list, watch]
  # its limits,
  - apiGroups: [""]
    resources:
      - limitranges
    resourceNames: [openbao-operator-tenant-limits]
    verbs: [list, watch]
  # its rights,
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - roles
      - rolebindings
    verbs: [list, watch]
  # and whether the API server guards all that by policies
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - validatingadmissionpolicies
      - validatingadmissionpolicybindings
    verbs: [list, watch]
  # and by the webhook.
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - validatingwebhookconfigurations
    resourceNames: [fleetgate-tenants]
    verbs: [list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-tenant-reader
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-tenant-reader
subjects:
  - kind: ServiceAccount
    name: fleetgate-provisioner
    namespace: fleetgate-system
  - kind: ServiceAccount
    name: fleetgate-webhook
    namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-provisioner
rules:
  # A tenant is held until its boundary is gone, and told how that stands.
  - apiGroups: [openbao.org]
    resources:
      - openbaotenants
      - openbaotenants/status
    verbs: [patch]
  # Pod Security labels.
  - apiGroups: [""]
    resources:
      - namespaces
    verbs: [patch]
  # Refusals and repairs are told beside the tenant.
  - apiGroups: [events.k8s.io]
    resources:
      - events
    verbs: [create]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-provisioner
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-provisioner
subjects:
  - kind: ServiceAccount
    name: fleetgate-provisioner
    namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-provisioner
  namespace: fleetgate-system
rules:
  # The first replica makes the Lease.
  - apiGroups: [coordination.k8s.io]
    resources:
      - leases
    verbs: [create]
  # Replicas hold it in turn, and this one only.
  - apiGroups: [coordination.k8s.io]
    resources:
      - leases
    resourceNames: [fleetgate-provisioner]
    verbs: [get, update]
  # Boundaries are written in the name of the delegate.
  - apiGroups: [""]
    resources:
      - serviceaccounts
    resourceNames: [fleetgate-tenant-delegate]
    verbs: [impersonate]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-provisioner
  namespace: fleetgate-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fleetgate-provisioner
subjects:
  - kind: ServiceAccount
    name: fleetgate-provisioner
    namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-tenant-delegate
rules:
  # It makes ResourceQuotas, whose names the policy pins,
  - apiGroups: [""]
    resources:
      - resourcequotas
    verbs: [create]
  # and keeps these.
  - apiGroups: [""]
    resources:
      - resourcequotas
    resourceNames: [openbao-operator-tenant-quota]
    verbs: [get, patch, delete]
  # It makes LimitRanges, whose names the policy pins,
  - apiGroups: [""]
    resources:
      - limitranges
    verbs: [create]
  # and keeps these.
  - apiGroups: [""]
    resources:
      - limitranges
    resourceNames: [openbao-operator-tenant-limits]
    verbs: [get, patch, delete]
  # It makes Roles, whose names the policy pins,
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - roles
    verbs: [create]
  # and keeps these.
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - roles
    resourceNames: [openbao-operator-tenant-role, openbao-operator-tenant-secrets-writer, openbao-operator-tenant-secrets-reader]
    verbs: [get, patch, delete]
  # It makes RoleBindings, whose names the policy pins,
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - rolebindings
    verbs: [create]
  # and keeps these.
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - rolebindings
    resourceNames: [openbao-operator-tenant-secrets-writer-rolebinding, openbao-operator-tenant-secrets-reader-rolebinding, openbao-operator-tenant-rolebinding]
    verbs: [get, patch, delete]
  # It grants what it does not hold itself.
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - roles
    resourceNames: [openbao-operator-tenant-role, openbao-operator-tenant-secrets-writer, openbao-operator-tenant-secrets-reader]
    verbs: [escalate, bind]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-tenant-delegate
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-tenant-delegate
subjects:
  - kind: ServiceAccount
    name: fleetgate-tenant-delegate
    namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: openbaotenant-editor-role
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  # They may ask for it to be provisioned,
  - apiGroups: [openbao.org]
    resources:
      - openbaotenants
    verbs: [create, delete, get, list, patch, update, watch]
  # but not say that it is.
  - apiGroups: [openbao.org]
    resources:
      - openbaotenants/status
    verbs: [get]
