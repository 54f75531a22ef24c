# ?fieldManager=other&force=true
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: mirror, namespace: fleet}
spec:
  scanInterval: 1m
