apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: edge-paris, namespace: fleet, labels: {env: staging, k8s: "1.35", mesh: "true"}}
spec:
  renderRegistryRef: {name: render}
