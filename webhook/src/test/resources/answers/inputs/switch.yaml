apiVersion: solar.opendefense.cloud/v1alpha1
kind: Profile
metadata: {name: early, namespace: fleet}
spec:
  releaseRef: {name: kyverno-v2}
  targetSelector: {matchLabels: {env: staging, k8s: "1.28"}}
