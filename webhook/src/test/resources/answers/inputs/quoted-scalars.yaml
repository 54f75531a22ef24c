apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: quoted, namespace: fleet, labels: {"no": "off", "010": "1e3", "null": "2024-01-01"}}
spec:
  renderRegistryRef: {name: render}
