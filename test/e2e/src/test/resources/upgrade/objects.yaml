# What a user of 0.1.0 or later wrote, for each feature. $REGISTRY is the test's registry.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata: {name: shop, namespace: fleetgate-system}
spec:
  targetNamespace: shop
  quota: {hard: {pods: 10, requests.memory: 1.5Gi}}
  limitRange: {limits: [{type: Container, default: {cpu: 500m}}]}
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: vault, namespace: shop}
spec:
  tls: {mode: External}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: shop}
type: kubernetes.io/basic-auth
stringData: {username: user, password: unchecked}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: registry-credentials, namespace: shop}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-operator-registry-credentials}
subjects: [{kind: ServiceAccount, name: fleetgate-operator, namespace: fleetgate-system}]
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata: {name: charts, namespace: shop}
spec: {hostname: "$REGISTRY", plainHTTP: true, solarSecretRef: {name: login}}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Component
metadata: {name: app, namespace: shop}
spec: {registry: "$REGISTRY", repository: charts/app}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: ComponentVersion
metadata: {name: app, namespace: shop}
spec:
  componentRef: {name: app}
  tag: 1.0.0
  entrypoint: {resourceName: chart, type: helm}
  resources:
    chart: {repository: "$REGISTRY/charts/app", insecure: true, tag: 1.0.0, helm: {name: app, version: 1.0.0}}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Release
metadata: {name: app, namespace: shop}
spec:
  componentVersionRef: {name: app}
  values: {replicas: 1}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: edge, namespace: shop, labels: {env: test}}
spec:
  renderRegistryRef: {name: charts}
  userdata: {region: west}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Profile
metadata: {name: app, namespace: shop}
spec:
  releaseRef: {name: app}
  targetSelector: {matchLabels: {env: test}}
