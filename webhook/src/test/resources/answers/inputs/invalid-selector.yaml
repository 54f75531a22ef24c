apiVersion: solar.opendefense.cloud/v1alpha1
kind: Profile
metadata: {name: bad, namespace: fleet}
spec:
  releaseRef: {name: vector}
  targetSelector: {matchExpressions: [{key: env, operator: in}]}
