# Beside the example fleet: configs with what they watch, tenants, and an object with two managers.
apiVersion: haproxy-haptic.org/v1alpha1
kind: HAProxyTemplateConfig
metadata: {name: edge, namespace: shop}
spec:
  watchedResources:
    ingresses: {apiVersion: networking.k8s.io/v1, resources: ingresses, indexBy: [metadata.name], enableValidationWebhook: true}
  k8sResources:
    all:
      template: |
        {% for each in resources.ingresses.List() %}
        {% if each.spec.rules[0].host == 'admin.example' %}{{ fail('that host is reserved') }}{% endif %}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          namespace: shop
          name: route-{{ each.metadata.name }}
        data:
          value: {{ each.spec.rules[0].host | quote }}
        {% endfor %}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: shop}
spec: {rules: [{host: web.example}]}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: api, namespace: shop}
spec: {rules: [{host: api.example}]}
---
apiVersion: haproxy-haptic.org/v1alpha1
kind: HAProxyTemplateConfig
metadata: {name: logins, namespace: fleetgate-system}
spec:
  watchedResources:
    secrets: {apiVersion: v1, resources: secrets, indexBy: [metadata.name], enableValidationWebhook: true}
  k8sResources:
    all:
      template: |
        {% for each in resources.secrets.List() %}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          namespace: fleetgate-system
          name: copy-{{ each.metadata.name }}
        data:
          value: {{ each.data.password | quote }}
        {% endfor %}
---
apiVersion: v1
kind: Secret
metadata: {name: login, namespace: fleetgate-system}
data: {password: aHVudGVyMi1odW50ZXIy}
---
apiVersion: haproxy-haptic.org/v1alpha1
kind: HAProxyTemplateConfig
metadata: {name: racks, namespace: shop}
spec:
  watchedResources:
    racks: {apiVersion: example.com/v1, resources: racks, indexBy: [metadata.name], enableValidationWebhook: true}
  k8sResources:
    all:
      template: |
        {% for each in resources.racks.List() %}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          namespace: shop
          name: rack-{{ each.metadata.name }}
        data:
          value: {{ each.spec.size | quote }}
        {% endfor %}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: racks.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Rack, plural: racks}
  versions:
    - name: v1
      served: true
      schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {size: {type: string, default: large}}}}}}
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: openbao.org/v1alpha1
kind: OpenBaoTenant
metadata: {name: shop, namespace: shop}
spec:
  targetNamespace: shop
  quota: {hard: {pods: 10}}
---
apiVersion: solar.opendefense.cloud/v1alpha1
kind: Registry
metadata:
  name: mirror
  namespace: fleet
  managedFields:
    - {manager: git, operation: Apply, fieldsV1: {"f:spec": {"f:hostname": {}, "f:flavor": {}}}}
    - {manager: tuner, operation: Update, fieldsV1: {"f:spec": {"f:scanInterval": {}}}}
spec: {hostname: mirror.example, flavor: zot, scanInterval: 5m}
