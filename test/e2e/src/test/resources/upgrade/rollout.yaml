# A second add-on with every setting that reaches a chart, and a second Target. $REGISTRY is the test's registry.
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Component
metadata: {name: db, namespace: shop}
spec: {registry: "$REGISTRY", repository: charts/db}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: ComponentVersion
metadata: {name: db, namespace: shop}
spec:
  componentRef: {name: db}
  tag: 1.0.0
  entrypoint: {resourceName: chart, type: helm}
  resources:
    chart:
      repository: "$REGISTRY/charts/db"
      insecure: true
      tag: 1.0.0
      helm: {name: db, version: 1.0.0, valuesTemplate: "alert: '{{ $labels.instance }} is down'\n"}
    image: {repository: "$REGISTRY/images/db", tag: 1.0.0}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Release
metadata: {name: db, namespace: shop}
spec:
  componentVersionRef: {name: db}
  uniqueName: database
  priority: 2
  targetNamespace: data
  values: {storage: {size: 1.5Gi, classes: [fast, slow]}, ratio: 0.25, greeting: Grüße}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Profile
metadata: {name: db, namespace: shop}
spec:
  releaseRef: {name: db}
  targetSelector: {matchLabels: {env: test}}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Target
metadata: {name: frozen, namespace: shop, labels: {env: test}}
spec:
  renderRegistryRef: {name: charts}
