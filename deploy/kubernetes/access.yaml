# Who the webhook is in a cluster, and what it may do there: it reads the fleet and its rules, and can write nothing at all.
# What the operator may do stands in operator-access.yaml, which is generated from its code.
apiVersion: v1
kind: Namespace
metadata:
  name: fleetgate-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fleetgate-webhook
  namespace: fleetgate-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-webhook
rules:
  - apiGroups: [solar.opendefense.cloud]
    resources:
      - components
      - componentversions
      - profiles
      - referencegrants
      - registries
      - registrybindings
      - releasebindings
      - releases
      - renderartifacts
      - renderbindings
      - rendertasks
      - targets
    verbs: [get, list, watch]
  - apiGroups: [haproxy-haptic.org]
    resources: [haproxytemplateconfigs]
    verbs: [get, list, watch]
  # Whether the API server trusts the certificate that is served (--registration=fleetgate).
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [fleetgate]
    verbs: [list, watch]
  # For a dry-run of the applier: whether a namespace is being deleted, and whether it was handed over.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [rolebindings]
    resourceNames: [openbao-operator-tenant-rolebinding]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-webhook
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-webhook
subjects:
  - kind: ServiceAccount
    name: fleetgate-webhook
    namespace: fleetgate-system
---
# What configs watch: an administrator lets the webhook read it, resource by resource, with ClusterRoles that have the label below
# (get, list and watch, and nothing else). Its rules are filled in by the cluster.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-webhook-watched
aggregationRule:
  clusterRoleSelectors:
    - matchLabels:
        fleetgate.io/aggregate-to-watched: "true"
rules: []
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-webhook-watched
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: fleetgate-webhook-watched
subjects:
  - kind: ServiceAccount
    name: fleetgate-webhook
    namespace: fleetgate-system
---
# The modes of rules (--rules-config-map=fleetgate-system/fleetgate-rules): this ConfigMap, and no other.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-webhook-rules
  namespace: fleetgate-system
rules:
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [fleetgate-rules]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-webhook-rules
  namespace: fleetgate-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: fleetgate-webhook-rules
subjects:
  - kind: ServiceAccount
    name: fleetgate-webhook
    namespace: fleetgate-system
