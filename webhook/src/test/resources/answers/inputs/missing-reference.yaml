apiVersion: solar.opendefense.cloud/v1alpha1
kind: ReleaseBinding
metadata: {name: early, namespace: fleet}
spec:
  targetRef: {name: edge-lyon}
  releaseRef: {name: later}
