apiVersion: solar.opendefense.cloud/v1alpha1
kind: Release
metadata: {name: foreign, namespace: shop}
spec:
  componentVersionRef: {name: vector-0-42-0, namespace: catalog}
  priority: 1
