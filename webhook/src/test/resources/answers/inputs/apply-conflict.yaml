# ?fieldManager=git
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: mirror, namespace: fleet}
spec:
  hostname: mirror.example
  scanInterval: 1m
