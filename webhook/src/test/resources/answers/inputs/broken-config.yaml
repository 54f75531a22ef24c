apiVersion: haproxy-haptic.org/v1alpha1
kind: HAProxyTemplateConfig
metadata: {name: broken, namespace: shop}
spec:
  watchedResources:
    ingresses: {apiVersion: networking.k8s.io/v1, resources: ingresses, indexBy: [metadata.name], enableValidationWebhook: true}
  k8sResources:
    all:
      template: |
        {% if %}
