apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: edge-lyon, namespace: fleet, annotations: {fleetgate.io/operation: delete}}
spec:
  {}
