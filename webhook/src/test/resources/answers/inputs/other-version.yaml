apiVersion: solar.opendefense.cloud/v2
kind: Target
metadata: {name: next, namespace: fleet}
spec:
  {}
