# What the operator may do in a cluster: what it ever asks for, and nothing else. Apply access.yaml first.
# Generated from io.fleetgate.operator.access, not edited by hand. After a change there:
#   make access
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fleetgate-operator
  namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator
rules:
  # Every decision is about the whole fleet.
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - components
      - componentversions
      - profiles
      - referencegrants
      - registries
      - registrybindings
      - releases
      - releasebindings
      - renderartifacts
      - renderbindings
      - rendertasks
      - targets
    verbs: [list, watch]
  # It makes what follows from what others made,
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - releasebindings
      - renderartifacts
      - renderbindings
      - rendertasks
    verbs: [create]
  # holds what is still needed,
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - components
      - componentversions
      - profiles
      - registries
      - registrybindings
      - releases
      - releasebindings
      - renderartifacts
      - targets
    verbs: [patch]
  # says what has come of each object,
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - components/status
      - componentversions/status
      - profiles/status
      - referencegrants/status
      - registries/status
      - registrybindings/status
      - releases/status
      - releasebindings/status
      - renderartifacts/status
      - renderbindings/status
      - rendertasks/status
      - targets/status
    verbs: [patch]
  # changes what it made,
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - renderartifacts
      - renderbindings
    verbs: [patch]
  # and removes it when it follows no more.
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - releasebindings
      - renderartifacts
      - renderbindings
      - rendertasks
    verbs: [delete]
  # What happened to an object is told beside it.
  - apiGroups: [events.k8s.io]
    resources:
      - events
    verbs: [create]
  # Configs say about what else the webhook is asked,
  - apiGroups: [haproxy-haptic.org]
    resources:
      - haproxytemplateconfigs
    verbs: [list, watch]
  # in the way in which it is asked about the fleet,
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - validatingwebhookconfigurations
    resourceNames: [fleetgate]
    verbs: [get]
  # and that is registered beside it.
  - apiGroups: [admissionregistration.k8s.io]
    resources:
      - validatingwebhookconfigurations
    resourceNames: [fleetgate-watched]
    verbs: [get, create, patch, delete]
  # A config is held until what it applied is gone,
  - apiGroups: [haproxy-haptic.org]
    resources:
      - haproxytemplateconfigs
    verbs: [patch]
  # is told what has come of it,
  - apiGroups: [haproxy-haptic.org]
    resources:
      - haproxytemplateconfigs/status
    verbs: [patch]
  # and is named as the owner that waits for its objects.
  - apiGroups: [haproxy-haptic.org]
    resources:
      - haproxytemplateconfigs/finalizers
    verbs: [update]
  # What is in a namespace that is being deleted goes by itself.
  - apiGroups: [""]
    resources:
      - namespaces
    verbs: [get]
  # A tenant's namespace is written into once it was handed over.
  - apiGroups: [rbac.authorization.k8s.io]
    resources:
      - rolebindings
    resourceNames: [openbao-operator-tenant-rolebinding]
    verbs: [get, list, watch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-operator
subjects:
  - kind: ServiceAccount
    name: fleetgate-operator
    namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-operator-lease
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
    resourceNames: [fleetgate-operator]
    verbs: [get, update]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-operator-lease
  namespace: fleetgate-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fleetgate-operator-lease
subjects:
  - kind: ServiceAccount
    name: fleetgate-operator
    namespace: fleetgate-system
---
# What configs watch and apply: an administrator allows it, resource by resource, with ClusterRoles that have one of
# the labels below (docs/applier.md). Its rules are filled in by the cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator-configs
aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        fleetgate.io/aggregate-to-watched: "true"
    - matchLabels:
        fleetgate.io/aggregate-to-applied: "true"
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator-configs
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-operator-configs
subjects:
  - kind: ServiceAccount
    name: fleetgate-operator
    namespace: fleetgate-system
