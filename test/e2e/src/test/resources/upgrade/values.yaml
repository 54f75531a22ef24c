# Values that every released chart has, none of them at its default.
image: {repository: registry.example/fleetgate, pullPolicy: Always}
certificates: {key: rsa}
webhook:
  replicas: 3
  javaOptions: [-Xmx160m]
  settings: {decision-timeout: 4s}
operator:
  replicas: 1
  resources: {limits: {memory: 640Mi}}
  settings: {rotation-interval: 500ms, lease-retry-period: 1s}
provisioner:
  settings: {lease-retry-period: 1s}
settings: {resolver-fallback: runner-up}
pods:
  annotations: {team: platform}
  tolerations: [{key: dedicated, operator: Exists}]
admission:
  fleet: {timeoutSeconds: 8}
  excludedNamespaces: [sandbox]
rules: {selects-everything: enforce}
templates:
  watch: [{group: "", resource: services, namespaces: [shop]}]
  apply: [{group: "", resource: configmaps, namespaces: [shop]}]
tenants:
  enabled: true
  protectedNamespaces: ["kube-*", default, vault]
dryRun: {enabled: true}
monitoring: {dashboard: true}
