# Makes the API server ask a webhook that runs with --tenancy=multi about tenants, clusters and restores, in every namespace.
# Apply it last, and with clientConfig.caBundle, as ../admission.yaml says.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: fleetgate-tenants
webhooks:
  - name: tenants.fleetgate.io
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
      - apiGroups: [openbao.org]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        scope: Namespaced
        resources: [openbaotenants, openbaoclusters, openbaorestores]
    # Finalizers come and go while the webhook is away.
    matchConditions:
      - name: new-spec
        expression: oldObject == null || object.?spec != oldObject.?spec
  # A deletion is never denied; it is told what it takes away, or waits for.
  - name: tenant-deletions.fleetgate.io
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
    failurePolicy: Ignore
    rules:
      - apiGroups: [openbao.org]
        apiVersions: [v1alpha1]
        operations: [DELETE]
        scope: Namespaced
        resources: [openbaotenants, openbaoclusters, openbaorestores]
