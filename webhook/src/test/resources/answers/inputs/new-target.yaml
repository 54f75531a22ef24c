# ?objects=all
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: edge-rome, namespace: fleet, labels: {env: none}}
spec:
  renderRegistryRef: {name: render}
