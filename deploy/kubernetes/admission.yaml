# Makes the API server ask Fleetgate about every change of the fleet. Apply it last, once the webhook serves: until it
# answers, failurePolicy Fail refuses these changes. Whoever installs it adds clientConfig.caBundle: the ca.crt, in
# base64, of the folder that the webhook keeps its certificates in.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: fleetgate
webhooks:
  - name: validate.fleetgate.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: fleetgate-system
        name: fleetgate-webhook
        path: /validate
        port: 443
    sideEffects: None
    matchPolicy: Equivalent
    timeoutSeconds: 5
    failurePolicy: Fail
    rules:
      - apiGroups: [solar.opendefense.cloud]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE, DELETE]
        scope: Namespaced
        resources:
          - components
          - componentversions
          - profiles
          - referencegrants
          - registries
          - registrybindings
          - releasebindings
          - releases
          - renderartifacts
          - renderbindings
          - rendertasks
          - targets
    # The cluster's own namespaces, and the one that the webhook lives in, stay usable when it does not answer.
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [kube-system, kube-node-lease, fleetgate-system]
  # A config that nobody could judge does no harm until it is rendered, and then it is judged again.
  - name: configs.fleetgate.io
    admissionReviewVersions: [v1]
    clientConfig:
      service:
        namespace: fleetgate-system
        name: fleetgate-webhook
        path: /validate
        port: 443
    sideEffects: None
    matchPolicy: Equivalent
    timeoutSeconds: 10
    failurePolicy: Ignore
    rules:
      - apiGroups: [haproxy-haptic.org]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE, DELETE]
        scope: Namespaced
        resources: [haproxytemplateconfigs]
    # Also where the webhook lives, whose configs are the trusted ones: what it cannot answer is allowed.
    namespaceSelector:
      matchExpressions:
        - key: kubernetes.io/metadata.name
          operator: NotIn
          values: [kube-system, kube-node-lease]
