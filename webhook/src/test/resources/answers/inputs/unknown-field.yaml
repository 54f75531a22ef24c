apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: typo, namespace: fleet}
spec:
  hostnmae: a.example
