apiVersion: solar.opendefense.cloud/v1alpha1
kind: Profile
metadata: {name: logs, namespace: fleet}
spec:
  releaseRef: {name: vector}
  targetSelector: {matchLabels: {env: staging, k8s: "1.28"}}
