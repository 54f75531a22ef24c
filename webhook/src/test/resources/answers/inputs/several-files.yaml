# fleetgate.io/file: a.yaml
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: a, namespace: fleet}
spec:
  scanInterval: 0s
---
# fleetgate.io/file: b.yaml
---
# Source: not/this.yaml
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: b, namespace: fleet}
spec:
  hostname: me@b
