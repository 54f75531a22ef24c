# Webhook and operator read what configs watch, and what they apply.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-read-services-and-configmaps
  labels:
    fleetgate.io/aggregate-to-watched: "true"
rules:
  - apiGroups: [""]
    resources: [configmaps, services]
    verbs: [get, list, watch]
---
# The operator alone writes. ConfigMaps are needed in any case: inventories are kept in them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-apply-services-and-configmaps
  labels:
    fleetgate.io/aggregate-to-applied: "true"
rules:
  - apiGroups: [""]
    resources: [configmaps, services]
    verbs: [create, patch, delete]
  - apiGroups: [""]
    resources: [services/status]
    verbs: [patch]
