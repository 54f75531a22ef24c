# The comment directly above a value is its description. `make manifests` copies it to docs/reference/helm-values.md.

image:
  # The repository to which you pushed the image.
  repository: fleetgate
  # Defaults to the chart's `appVersion`. May end in `@sha256:DIGEST`.
  tag: ""
  # `Always`, `IfNotPresent` or `Never`.
  pullPolicy: IfNotPresent
  # Image pull Secrets, as `{name: NAME}`.
  pullSecrets: []

crds:
  # Install the CRDs. They are upgraded with the chart and kept on uninstall.
  install: true
  # CRDs to skip. Only those of OpenBaoCluster and OpenBaoRestore may be another project's. See docs/guides/migrate.md.
  except: []

certificates:
  # Who issues the webhook's certificate: `self` (the operator), `cert-manager` or `files` (you). See docs/guides/certificates.md.
  mode: self
  # The key type: `ec` or `rsa`.
  key: ec
  # Required with `files`: your Secret with `tls.crt` and `tls.key`.
  secretName: ""
  # With `cert-manager`: your issuer, as `{kind, name}`. It must not be SelfSigned. If empty, the chart creates a CA.
  issuerRef: {}

webhook:
  # Number of Pods, at least 2.
  replicas: 2
  # `https://HOST[:PORT]/validate`, if the API server must not call the webhook through its Service.
  url: ""
  # With `url`: 32 to 63 lower-case hex digits that authenticate the API server. See docs/operations/security.md.
  pathSecret: ""
  clientCA:
    # A ConfigMap with the CA of the API server's client certificate. It replaces the secret path.
    configMap: ""
    # The key in that ConfigMap.
    key: ca.crt
  # Required with `certificates.mode=files`: your CA certificate as base64-encoded PEM.
  caBundle: ""
  # JVM options. Without `-Xmx`, the heap is 60% of the memory limit.
  javaOptions: []
  # Container resources. See docs/start/install.md#sizing.
  resources:
    requests: {cpu: 100m, memory: 320Mi}
    limits: {memory: 512Mi}
  # Flags without the leading dashes. See docs/reference/flags.md.
  settings: {}
  # Additional environment variables.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []
  # Merged over `pods.labels`.
  podLabels: {}
  # Merged over `pods.annotations`.
  podAnnotations: {}
  # Pod affinity. Replicas prefer different nodes unless you set `podAntiAffinity`.
  affinity: {}
  # Use the node's network. See docs/start/platforms.md#host-network.
  hostNetwork: false
  # Container ports start at 1024. The ports of the Services do not change.
  ports:
    # Port for admission. See docs/start/platforms.md#ports.
    https: 8443
    # Port for health and metrics.
    management: 9443

operator:
  # Number of Pods.
  replicas: 2
  # JVM options.
  javaOptions: []
  # Container resources.
  resources:
    requests: {cpu: 100m, memory: 384Mi}
    limits: {memory: 512Mi}
  # Flags, without dashes.
  settings: {}
  # Additional environment variables.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []
  # Merged over `pods.labels`.
  podLabels: {}
  # Merged over `pods.annotations`.
  podAnnotations: {}
  # Pod affinity.
  affinity: {}
  # Use the node's network.
  hostNetwork: false
  ports:
    # Port for health and metrics.
    management: 9443

renderer:
  # Let the operator build and push charts. Set it to `false` if you run your own renderer.
  enabled: true

registries:
  caBundle:
    # A ConfigMap with PEM certificates of registry CAs. See docs/guides/registries.md#private-ca-and-proxy.
    configMap: ""
    # The key in that ConfigMap.
    key: ca.crt
  # An HTTP proxy for registries, such as `http://proxy.example.com:3128`.
  proxy: ""
  # Hosts that are reached without the proxy, including their subdomains.
  noProxy: []

provisioner:
  # Number of Pods. The provisioner runs only with `tenants.enabled`.
  replicas: 1
  # JVM options.
  javaOptions: [-Xmn24m]
  # Container resources.
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 512Mi}
  # Flags, without dashes.
  settings: {}
  # Additional environment variables.
  extraEnv: []
  # Additional volumes.
  extraVolumes: []
  # Additional volume mounts.
  extraVolumeMounts: []
  # Merged over `pods.labels`.
  podLabels: {}
  # Merged over `pods.annotations`.
  podAnnotations: {}
  # Pod affinity.
  affinity: {}
  # Use the node's network.
  hostNetwork: false
  ports:
    # Port for health and metrics.
    management: 9443

# Flags for all processes. A plan is correct only if they agree on flags such as `resolver-fallback` and `config-grants`.
settings: {}

pods:
  # Labels of all Pods.
  labels: {}
  # Annotations of all Pods.
  annotations: {}
  # Node selector of all Pods.
  nodeSelector: {}
  # Tolerations of all Pods.
  tolerations: []
  # Priority class of all Pods.
  priorityClassName: ""

admission:
  fleet:
    # `Fail` or `Ignore`, for rollout objects. `Fail` starts as `Ignore` until the API server reaches the webhook.
    failurePolicy: Fail
    # Webhook timeout for rollout objects, from 1 to 10.
    timeoutSeconds: 5
  tenants:
    # `Fail` or `Ignore`, for tenants.
    failurePolicy: Fail
    # Webhook timeout for tenants.
    timeoutSeconds: 5
  configs:
    # Webhook timeout for configs. This webhook always fails open, because the operator validates a config again.
    timeoutSeconds: 10
  # Namespaces in which rollout objects and configs are not validated.
  excludedNamespaces: []
  # Install ValidatingAdmissionPolicies for the rules that CEL can express.
  twins: true

# Rule modes, such as `{first-unique-name: enforce}`. See docs/reference/rules.md.
rules: {}

# Namespaces whose configs may watch everything and whose tenants may target other namespaces. Defaults to the release's namespace.
trustedNamespaces: []

rollouts:
  # Enable fleet rollouts. See docs/reference/installation.md#disabled-features.
  enabled: true

templates:
  # Enable template-declared resources.
  enabled: true
  # Resources that configs may watch: `{group, resource, namespaces: [NAME]}` or `{group, resource, clusterWide: true}`.
  watch: []
  # Resources that configs may apply, in the same format. See docs/guides/templates.md#grant-access.
  apply: []

tenants:
  # Enable tenant boundaries. See docs/concepts/tenancy.md#enable-tenancy.
  enabled: false
  # `NAMESPACE/NAME` of the ServiceAccount that gets access to tenant namespaces.
  # Defaults to `openbao-operator-controller` in the release's namespace.
  subject: ""
  # Namespaces that no tenant may target.
  protectedNamespaces: ["kube-*", default, "openshift*", "gke-*"]
  # The default for tenants: `enforce` sets the Pod Security labels, and `external` does not.
  podSecurityMode: enforce

dryRun:
  # Run the dry-run service and its web UI. See docs/guides/dry-run-service.md.
  enabled: false
  # Number of Pods.
  replicas: 2
  # Defaults to `webhook.javaOptions`.
  javaOptions: []
  # Merged over `webhook.resources`.
  resources: {}
  # Merged over `webhook.settings`.
  settings: {}
  # Defaults to `webhook.extraEnv`.
  extraEnv: []
  # Defaults to `webhook.extraVolumes`.
  extraVolumes: []
  # Defaults to `webhook.extraVolumeMounts`.
  extraVolumeMounts: []
  # Merged over `pods.labels`.
  podLabels: {}
  # Merged over `pods.annotations`.
  podAnnotations: {}
  # Pod affinity.
  affinity: {}
  # Use the node's network.
  hostNetwork: false
  ports:
    # Port for the API and the web UI.
    https: 8444
    # Port for health and metrics.
    management: 9443
  # Additional DNS names for the certificate.
  names: []

userRoles:
  # Add Fleetgate's roles to the built-in roles `view`, `edit` and `admin`. See docs/operations/security.md#roles-for-users.
  aggregate: true

networkPolicy:
  # Install NetworkPolicies. The lists of peers have the format of a policy's `from`, and an empty list allows all.
  enabled: true
  # Peers that may call `/validate`. See docs/operations/security.md#restrict-the-network.
  apiServers: []
  # Peers that may reach the management ports. Requires `networkPolicy.apiServers`.
  monitoring: []
  # Peers that may reach the dry-run service.
  dryRun: []

monitoring:
  # Install a ServiceMonitor.
  serviceMonitor: false
  # Install the alerts as a PrometheusRule.
  prometheusRule: false
  # Install the dashboard as a ConfigMap for the Grafana sidecar.
  dashboard: false
  # Labels of the ServiceMonitor and the PrometheusRule.
  labels: {}
  # The URL of the runbooks page. Alerts link to its sections.
  runbooks: docs/operations/runbooks.md
