apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: edge-lyon, namespace: fleet, labels: {env: none}}
spec:
  renderRegistryRef: {name: render}
