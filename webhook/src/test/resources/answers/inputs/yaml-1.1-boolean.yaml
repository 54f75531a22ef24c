apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: oslo, namespace: fleet, labels: {country: NO}}
spec:
  renderRegistryRef: {name: render}
