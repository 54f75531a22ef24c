# ?namespace=fleet
---
# Source: site/templates/registry.yaml
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: site}
spec:
  webhookPath: hook
---
# Source: site/templates/empty.yaml
