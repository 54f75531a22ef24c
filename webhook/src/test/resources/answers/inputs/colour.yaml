# ?color=true
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: bad, namespace: fleet}
spec:
  scanInterval: soon
