# Rendered from deploy/chart by `make manifests`, not edited by hand. Apply deploy/crds first; see docs/start/install.md.
apiVersion: v1
kind: Namespace
metadata:
  name: fleetgate-system
---
# Source: fleetgate/templates/network-policies.yaml
# Fleetgate's Pods accept connections only on the ports in these policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: fleetgate-management
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: management}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: fleetgate}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9443, protocol: TCP}]

---
# Source: fleetgate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: fleetgate-webhook
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 8443, protocol: TCP}]

---
# Source: fleetgate/templates/webhook.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: fleetgate-webhook
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}

---
# Source: fleetgate/templates/access.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fleetgate-webhook
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}

---
# Source: fleetgate/templates/access.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: fleetgate-operator
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}

---
# Source: fleetgate/templates/rules.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: fleetgate-rules
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
data:
  rules.yaml: |
    rules: {}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-webhook
rules:
  # Validate changes against the whole fleet.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components","componentversions","profiles","referencegrants","registries","registrybindings","releases","releasebindings","renderartifacts","renderbindings","rendertasks","targets"]
    verbs: [get, list, watch]
  # Validate changes against the output of template configs.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs"]
    verbs: [get, list, watch]
  # Check that the API server trusts the serving certificate.
  - apiGroups: ["admissionregistration.k8s.io"]
    resources: ["validatingwebhookconfigurations"]
    resourceNames: ["fleetgate"]
    verbs: [list, watch]
  # Check in an apply dry-run whether a namespace is terminating.
  - apiGroups: [""]
    resources: ["namespaces"]
    verbs: [get]
  # Check in an apply dry-run whether a namespace has its handoff marker.
  - apiGroups: ["rbac.authorization.k8s.io"]
    resources: ["rolebindings"]
    resourceNames: ["openbao-operator-tenant-rolebinding"]
    verbs: [get]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator
rules:
  # Watch the fleet in all namespaces.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components","componentversions","profiles","referencegrants","registries","registrybindings","releases","releasebindings","renderartifacts","renderbindings","rendertasks","targets"]
    verbs: [list, watch]
  # Create generated objects.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["releasebindings","renderartifacts","renderbindings","rendertasks"]
    verbs: [create]
  # Set finalizers and owner references.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components","componentversions","profiles","registries","registrybindings","releases","releasebindings","renderartifacts","targets"]
    verbs: [patch]
  # Write the status of fleet objects.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components/status","componentversions/status","profiles/status","referencegrants/status","registries/status","registrybindings/status","releases/status","releasebindings/status","renderartifacts/status","renderbindings/status","rendertasks/status","targets/status"]
    verbs: [patch]
  # Update generated objects.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["renderartifacts","renderbindings"]
    verbs: [patch]
  # Delete generated objects that are no longer needed.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["releasebindings","renderartifacts","renderbindings","rendertasks"]
    verbs: [delete]
  # Set blockOwnerDeletion on the ReleaseBindings that a Profile owns.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["profiles/finalizers"]
    verbs: [update]
  # Record Events.
  - apiGroups: ["events.k8s.io"]
    resources: ["events"]
    verbs: [create]
  # Watch HAProxyTemplateConfigs.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs"]
    verbs: [list, watch]
  # Copy the client settings of the installed webhook configuration.
  - apiGroups: ["admissionregistration.k8s.io"]
    resources: ["validatingwebhookconfigurations"]
    resourceNames: ["fleetgate"]
    verbs: [get]
  # Manage the webhook configuration for watched resources.
  - apiGroups: ["admissionregistration.k8s.io"]
    resources: ["validatingwebhookconfigurations"]
    resourceNames: ["fleetgate-watched"]
    verbs: [get, create, patch, delete]
  # Keep a finalizer on a config until its objects are pruned.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs"]
    verbs: [patch]
  # Write the status of configs.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs/status"]
    verbs: [patch]
  # Set blockOwnerDeletion on the objects that a config owns.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs/finalizers"]
    verbs: [update]
  # Check whether a namespace is terminating.
  - apiGroups: [""]
    resources: ["namespaces"]
    verbs: [get]
  # Check whether a tenant's namespace was handed over before writing to it.
  - apiGroups: ["rbac.authorization.k8s.io"]
    resources: ["rolebindings"]
    resourceNames: ["openbao-operator-tenant-rolebinding"]
    verbs: [get, list, watch]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator-registrations
rules:
  # Detect changes to caBundle and failurePolicy.
  - apiGroups: ["admissionregistration.k8s.io"]
    resources: ["validatingwebhookconfigurations"]
    verbs: [list, watch]
  # Write caBundle and failurePolicy.
  - apiGroups: ["admissionregistration.k8s.io"]
    resources: ["validatingwebhookconfigurations"]
    resourceNames: ["fleetgate","fleetgate-tenants"]
    verbs: [patch]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator-registry-credentials
rules:
  # Read the credentials in a Registry's spec.solarSecretRef to push charts and delete tags.
  - apiGroups: [""]
    resources: ["secrets"]
    verbs: [get]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-webhook-watched
aggregationRule:
  clusterRoleSelectors:
    - matchLabels: {fleetgate.io/aggregate-to-watched: "true"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator-configs
aggregationRule:
  clusterRoleSelectors:
    - matchLabels: {fleetgate.io/aggregate-to-watched: "true"}
    - matchLabels: {fleetgate.io/aggregate-to-applied: "true"}

---
# Source: fleetgate/templates/certificates.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-operator-certificates
rules:
  # Make this role the owner of the Secret so that both are deleted together.
  - apiGroups: ["rbac.authorization.k8s.io"]
    resources: ["clusterroles"]
    resourceNames: ["fleetgate-operator-certificates"]
    verbs: [get]

---
# Source: fleetgate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-viewer
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  # Read the fleet.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components","componentversions","profiles","registrybindings","releasebindings","releases","targets","referencegrants","registries","renderartifacts","renderbindings","rendertasks"]
    verbs: [get, list, watch]
  # Read template configs.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs"]
    verbs: [get, list, watch]

---
# Source: fleetgate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-editor
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  # Read the fleet.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components","componentversions","profiles","registrybindings","releasebindings","releases","targets","referencegrants","registries","renderartifacts","renderbindings","rendertasks"]
    verbs: [get, list, watch]
  # Read template configs.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs"]
    verbs: [get, list, watch]
  # Roll out add-ons.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["components","componentversions","profiles","registrybindings","releasebindings","releases","targets"]
    verbs: [get, list, watch, create, update, patch, delete]

---
# Source: fleetgate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-grant-editor
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  # Give other namespaces access.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["referencegrants"]
    verbs: [get, list, watch, create, update, patch, delete]

---
# Source: fleetgate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-registry-editor
rules:
  # Choose where the operator pushes charts.
  - apiGroups: ["solar.opendefense.cloud"]
    resources: ["registries"]
    verbs: [get, list, watch, create, update, patch, delete]

---
# Source: fleetgate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: fleetgate-config-editor
rules:
  # Render and apply objects with the operator's permissions.
  - apiGroups: ["haproxy-haptic.org"]
    resources: ["haproxytemplateconfigs"]
    verbs: [get, list, watch, create, update, patch, delete]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-webhook
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-webhook}
subjects:
  - {kind: ServiceAccount, name: fleetgate-webhook, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-operator}
subjects:
  - {kind: ServiceAccount, name: fleetgate-operator, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator-registrations
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-operator-registrations}
subjects:
  - {kind: ServiceAccount, name: fleetgate-operator, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-webhook-watched
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-webhook-watched}
subjects:
  - {kind: ServiceAccount, name: fleetgate-webhook, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator-configs
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-operator-configs}
subjects:
  - {kind: ServiceAccount, name: fleetgate-operator, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/certificates.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: fleetgate-operator-certificates
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: fleetgate-operator-certificates}
subjects:
  - {kind: ServiceAccount, name: fleetgate-operator, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-webhook-rules
  namespace: "fleetgate-system"
rules:
  # Read the rule modes.
  - apiGroups: [""]
    resources: ["configmaps"]
    resourceNames: ["fleetgate-rules"]
    verbs: [get]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-operator-lease
  namespace: "fleetgate-system"
rules:
  # Create the leader election Lease.
  - apiGroups: ["coordination.k8s.io"]
    resources: ["leases"]
    verbs: [create]
  # Acquire and renew that Lease.
  - apiGroups: ["coordination.k8s.io"]
    resources: ["leases"]
    resourceNames: ["fleetgate-operator"]
    verbs: [get, update]

---
# Source: fleetgate/templates/certificates.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: fleetgate-operator-certificates
  namespace: "fleetgate-system"
rules:
  # Store the CA and the serving certificate. Setting the owner of an existing Secret requires delete.
  - apiGroups: [""]
    resources: ["secrets"]
    resourceNames: ["fleetgate-webhook-tls"]
    verbs: [get, create, patch, delete]
  # Find the replicas that must serve a new certificate before the old CA is removed.
  - apiGroups: ["discovery.k8s.io"]
    resources: ["endpointslices"]
    verbs: [list]

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-webhook-rules
  namespace: "fleetgate-system"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: fleetgate-webhook-rules}
subjects:
  - {kind: ServiceAccount, name: fleetgate-webhook, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/access.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-operator-lease
  namespace: "fleetgate-system"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: fleetgate-operator-lease}
subjects:
  - {kind: ServiceAccount, name: fleetgate-operator, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/certificates.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: fleetgate-operator-certificates
  namespace: "fleetgate-system"
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: fleetgate-operator-certificates}
subjects:
  - {kind: ServiceAccount, name: fleetgate-operator, namespace: "fleetgate-system"}

---
# Source: fleetgate/templates/operator.yaml
apiVersion: v1
kind: Service
metadata:
  name: fleetgate-operator
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}
spec:
  clusterIP: None
  selector: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}
  ports:
    - {name: management-tls, port: 9443, targetPort: management}

---
# Source: fleetgate/templates/webhook.yaml
apiVersion: v1
kind: Service
metadata:
  name: fleetgate-webhook
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
spec:
  selector: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
  ports:
    - {name: https, port: 443, targetPort: https}
    - {name: management, port: 9443, targetPort: management}

---
# Source: fleetgate/templates/operator.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fleetgate-operator
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}
  template:
    metadata:
      labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}
    spec:
      serviceAccountName: fleetgate-operator
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: operator}}}}
      containers:
        - name: operator
          image: "fleetgate:0.3.0"
          imagePullPolicy: IfNotPresent
          command:
            - /opt/fleetgate/jre/bin/java
            - "@/opt/fleetgate/fleetgate-operator.options"
            - io.fleetgate.operator.Main
          args:
            - "--cert-dir=off"
            - "--fail-closed=true"
            - "--listen=0.0.0.0:9443"
            - "--log-format=json"
            - "--pod-security-mode=enforce"
            - "--protected-namespaces=kube-*,default,openshift*,gke-*"
            - "--secret-path=true"
            - "--tenancy=single"
            - "--tenant-subject=fleetgate-system/openbao-operator-controller"
            - "--trusted-namespaces=fleetgate-system"
            - "--webhook-certs=self"
            - "--webhook-key=ec"
            - "--webhook-names=fleetgate-webhook.fleetgate-system.svc"
          ports:
            - {name: management, containerPort: 9443}
          startupProbe: {httpGet: {path: /livez, port: management, scheme: HTTPS}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 60}
          livenessProbe: {httpGet: {path: /livez, port: management, scheme: HTTPS}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: management, scheme: HTTPS}, periodSeconds: 5, timeoutSeconds: 5}
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"100m","memory":"384Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}

---
# Source: fleetgate/templates/webhook.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: fleetgate-webhook
  namespace: "fleetgate-system"
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
spec:
  replicas: 2
  strategy:
    rollingUpdate: {maxUnavailable: 0, maxSurge: 1}
  selector:
    matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
  template:
    metadata:
      labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
    spec:
      serviceAccountName: fleetgate-webhook
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - {topologyKey: topology.kubernetes.io/zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}}}}
      containers:
        - name: webhook
          image: "fleetgate:0.3.0"
          imagePullPolicy: IfNotPresent
          command:
            - /opt/fleetgate/jre/bin/java
            - "@/opt/fleetgate/fleetgate-webhook.options"
            - io.fleetgate.webhook.Main
          args:
            - "--admission=true"
            - "--api-listen=off"
            - "--auth=kubernetes"
            - "--cert-dir=/etc/fleetgate/certificates"
            - "--cert-mode=mounted"
            - "--listen=0.0.0.0:8443"
            - "--log-format=json"
            - "--management-listen=0.0.0.0:9443"
            - "--pod-security-mode=enforce"
            - "--protected-namespaces=kube-*,default,openshift*,gke-*"
            - "--registration=fleetgate"
            - "--rules-config-map=fleetgate-system/fleetgate-rules"
            - "--server-names=fleetgate-webhook.fleetgate-system.svc"
            - "--tenancy=single"
            - "--tenant-subject=fleetgate-system/openbao-operator-controller"
            - "--trusted-namespaces=fleetgate-system"
          ports:
            - {name: management, containerPort: 9443}
            - {name: https, containerPort: 8443}
          startupProbe: {httpGet: {path: /livez, port: management, scheme: HTTP}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 60}
          livenessProbe: {httpGet: {path: /livez, port: management, scheme: HTTP}, timeoutSeconds: 5, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: management, scheme: HTTP}, periodSeconds: 5, timeoutSeconds: 5}
          # Requests keep arriving until every API server has learned that this replica is terminating.
          lifecycle: {preStop: {sleep: {seconds: 5}}}
          resources: {"limits":{"memory":"512Mi"},"requests":{"cpu":"100m","memory":"320Mi"}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: certificates, mountPath: /etc/fleetgate/certificates, readOnly: true}
      volumes:
        - {name: tmp, emptyDir: {sizeLimit: 64Mi}}
        # The Secret may be created after the Pod. The CA's key is not mounted.
        - name: certificates
          secret:
            secretName: "fleetgate-webhook-tls"
            optional: true
            items: [{key: tls.crt, path: tls.crt}, {key: tls.key, path: tls.key}, {key: ca.crt, path: ca.crt}]

---
# Source: fleetgate/templates/webhook.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: fleetgate
  labels: {app.kubernetes.io/name: fleetgate, app.kubernetes.io/component: webhook}
  annotations:
    fleetgate.io/fail-closed: validate.fleetgate.io
    admissions.enforcer/disabled: "true"
webhooks:
  - name: validate.fleetgate.io
    admissionReviewVersions: [v1]
    sideEffects: None
    matchPolicy: Equivalent
    objectSelector: {}
    clientConfig:
      service: {namespace: "fleetgate-system", name: fleetgate-webhook, path: /validate, port: 443}
    timeoutSeconds: 5
    failurePolicy: Ignore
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
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
    matchConditions:
      # These follow from changes that were validated. A rollout writes tens of thousands of them.
      # Objects that a config renders have labels, so they are still validated.
      - name: not-generated
        expression: >-
          request.userInfo.username != 'system:serviceaccount:fleetgate-system:fleetgate-operator'
          || !(request.resource.resource in ['releasebindings', 'rendertasks', 'renderbindings', 'renderartifacts'])
          || has((object == null ? oldObject : object).metadata.labels)
      # Finalizers of a terminating object can be removed while the webhook is unavailable.
      - name: more-than-finalizers
        expression: >-
          request.operation != 'UPDATE' || !has(oldObject.metadata.deletionTimestamp)
          || object.?spec != oldObject.?spec || object.metadata.?labels != oldObject.metadata.?labels
  # Fails open: the operator validates a config again before it applies anything.
  - name: configs.fleetgate.io
    admissionReviewVersions: [v1]
    sideEffects: None
    matchPolicy: Equivalent
    objectSelector: {}
    clientConfig:
      service: {namespace: "fleetgate-system", name: fleetgate-webhook, port: 443}
    timeoutSeconds: 10
    failurePolicy: Ignore
    rules:
      - apiGroups: [haproxy-haptic.org]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE, DELETE]
        scope: Namespaced
        resources:
          - haproxytemplateconfigs
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  # Matches no stored object. It fails closed so that the API server reports why it cannot call the webhook.
  - name: canary.fleetgate.io
    admissionReviewVersions: [v1]
    sideEffects: None
    matchPolicy: Equivalent
    objectSelector: {}
    clientConfig:
      service: {namespace: "fleetgate-system", name: fleetgate-webhook, path: /validate, port: 443}
    timeoutSeconds: 3
    failurePolicy: Fail
    rules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE], scope: Namespaced, resources: [renderbindings]}
    namespaceSelector:
      matchLabels: {kubernetes.io/metadata.name: "fleetgate-system"}
    matchConditions:
      - name: canary
        expression: request.?dryRun.orValue(false) && request.?name.orValue('') == 'fleetgate-canary'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-contradictory-references
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["releases","releasebindings","registrybindings","targets"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Release' || variables.now.?spec.componentVersionRef.namespace.orValue('')
        == '' || variables.now.?spec.componentVersionNamespace.orValue('') in ['', string(variables.now.?spec.componentVersionRef.namespace.orValue(''))]
        || (oldObject != null && variables.now.?spec.componentVersionRef.namespace ==
        variables.was.?spec.componentVersionRef.namespace && variables.now.?spec.componentVersionNamespace
        == variables.was.?spec.componentVersionNamespace && !(variables.was.?spec.componentVersionRef.namespace.orValue('')
        == '' || variables.was.?spec.componentVersionNamespace.orValue('') in ['', string(variables.was.?spec.componentVersionRef.namespace.orValue(''))]))
      message: 'spec.componentVersionRef.namespace: differs from spec.componentVersionNamespace;
        keep one of the two'
    - expression: request.kind.kind != 'ReleaseBinding' || variables.now.?spec.targetRef.namespace.orValue('')
        == '' || variables.now.?spec.targetNamespace.orValue('') in ['', string(variables.now.?spec.targetRef.namespace.orValue(''))]
        || (oldObject != null && variables.now.?spec.targetRef.namespace == variables.was.?spec.targetRef.namespace
        && variables.now.?spec.targetNamespace == variables.was.?spec.targetNamespace
        && !(variables.was.?spec.targetRef.namespace.orValue('') == '' || variables.was.?spec.targetNamespace.orValue('')
        in ['', string(variables.was.?spec.targetRef.namespace.orValue(''))]))
      message: 'spec.targetRef.namespace: differs from spec.targetNamespace; keep one
        of the two'
    - expression: request.kind.kind != 'RegistryBinding' || variables.now.?spec.targetRef.namespace.orValue('')
        == '' || variables.now.?spec.targetNamespace.orValue('') in ['', string(variables.now.?spec.targetRef.namespace.orValue(''))]
        || (oldObject != null && variables.now.?spec.targetRef.namespace == variables.was.?spec.targetRef.namespace
        && variables.now.?spec.targetNamespace == variables.was.?spec.targetNamespace
        && !(variables.was.?spec.targetRef.namespace.orValue('') == '' || variables.was.?spec.targetNamespace.orValue('')
        in ['', string(variables.was.?spec.targetRef.namespace.orValue(''))]))
      message: 'spec.targetRef.namespace: differs from spec.targetNamespace; keep one
        of the two'
    - expression: request.kind.kind != 'Target' || variables.now.?spec.renderRegistryRef.namespace.orValue('')
        == '' || variables.now.?spec.renderRegistryNamespace.orValue('') in ['', string(variables.now.?spec.renderRegistryRef.namespace.orValue(''))]
        || (oldObject != null && variables.now.?spec.renderRegistryRef.namespace == variables.was.?spec.renderRegistryRef.namespace
        && variables.now.?spec.renderRegistryNamespace == variables.was.?spec.renderRegistryNamespace
        && !(variables.was.?spec.renderRegistryRef.namespace.orValue('') == '' || variables.was.?spec.renderRegistryNamespace.orValue('')
        in ['', string(variables.was.?spec.renderRegistryRef.namespace.orValue(''))]))
      message: 'spec.renderRegistryRef.namespace: differs from spec.renderRegistryNamespace;
        keep one of the two'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-first-unique-name
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["releases"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Release' || oldObject == null || variables.was.?spec.uniqueName.orValue('')
        != '' || variables.now.?spec.uniqueName.orValue('') == '' || variables.was.?status.effectiveUniqueName.orValue('')
        in ['', string(variables.now.?spec.uniqueName.orValue(''))]
      message: 'spec.uniqueName: changes the effective unique name; use the value of status.effectiveUniqueName
        to keep the installed release'
    - expression: request.kind.kind != 'Release' || oldObject == null || variables.was.?spec.uniqueName.orValue('')
        != '' || variables.now.?spec.uniqueName.orValue('') == '' || variables.now.?spec.uniqueName.orValue('').matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
      message: 'spec.uniqueName: is not a valid name for objects on targets; choose a
        DNS label'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-immutable-renderer-config
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["rendertasks"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'RenderTask' || oldObject == null || variables.now.?spec.type.orValue('')
        == variables.was.?spec.type.orValue('') && variables.now.?spec.release.targetNamespace.orValue('')
        == variables.was.?spec.release.targetNamespace.orValue('') && variables.now.?spec.release.input.component.name.orValue('')
        == variables.was.?spec.release.input.component.name.orValue('') && variables.now.?spec.release.input.entrypoint.resourceName.orValue('')
        == variables.was.?spec.release.input.entrypoint.resourceName.orValue('') && variables.now.?spec.release.input.entrypoint.type.orValue('')
        == variables.was.?spec.release.input.entrypoint.type.orValue('') && variables.now.?spec.release.chart.name.orValue('')
        == variables.was.?spec.release.chart.name.orValue('') && variables.now.?spec.bootstrap.chart.name.orValue('')
        == variables.was.?spec.bootstrap.chart.name.orValue('') && variables.now.?spec.release.chart.description.orValue('')
        == variables.was.?spec.release.chart.description.orValue('') && variables.now.?spec.bootstrap.chart.description.orValue('')
        == variables.was.?spec.bootstrap.chart.description.orValue('') && variables.now.?spec.release.chart.version.orValue('')
        == variables.was.?spec.release.chart.version.orValue('') && variables.now.?spec.bootstrap.chart.version.orValue('')
        == variables.was.?spec.bootstrap.chart.version.orValue('') && variables.now.?spec.release.chart.appVersion.orValue('')
        == variables.was.?spec.release.chart.appVersion.orValue('') && variables.now.?spec.bootstrap.chart.appVersion.orValue('')
        == variables.was.?spec.bootstrap.chart.appVersion.orValue('')
      message: 'spec: type, release and bootstrap are immutable; create another RenderTask'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-immutable-unique-name
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["releases"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Release' || oldObject == null || variables.was.?spec.uniqueName.orValue('')
        == '' || variables.now.?spec.uniqueName == variables.was.?spec.uniqueName
      message: 'spec.uniqueName: is immutable once set; keep the value, or create another
        Release'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-no-effect
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["profiles","referencegrants"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.releaseRef.name.orValue('')
        != '' || (oldObject != null && variables.now.?spec.releaseRef.name == variables.was.?spec.releaseRef.name
        && !(variables.was.?spec.releaseRef.name.orValue('') != ''))
      message: 'spec.releaseRef.name: is empty, so the Profile creates no bindings; name
        the Release to roll out'
    - expression: request.kind.kind != 'ReferenceGrant' || variables.now.?spec.from.orValue([]).size()
        > 0 || (oldObject != null && variables.now.?spec.from == variables.was.?spec.from
        && !(variables.was.?spec.from.orValue([]).size() > 0))
      message: 'spec.from: is empty, so nothing is granted'
    - expression: request.kind.kind != 'ReferenceGrant' || variables.now.?spec.to.orValue([]).size()
        > 0 || (oldObject != null && variables.now.?spec.to == variables.was.?spec.to
        && !(variables.was.?spec.to.orValue([]).size() > 0))
      message: 'spec.to: is empty, so nothing is granted'
    - expression: request.kind.kind != 'ReferenceGrant' || variables.now.?spec.from.orValue([]).all(i,
        entry, entry.?group.orValue('') == 'solar.opendefense.cloud' && entry.?kind.orValue('')
        in ['Component', 'ComponentVersion', 'Profile', 'ReferenceGrant', 'Registry',
        'RegistryBinding', 'Release', 'ReleaseBinding', 'RenderArtifact', 'RenderBinding',
        'RenderTask', 'Target'] || variables.was.?spec.from[?i] == optional.of(entry))
      message: 'spec.from: group and kind match no kind that a ReferenceGrant applies
        to; write them exactly, without wildcards'
    - expression: request.kind.kind != 'ReferenceGrant' || variables.now.?spec.to.orValue([]).all(i,
        entry, entry.?group.orValue('') == 'solar.opendefense.cloud' && entry.?kind.orValue('')
        in ['Component', 'ComponentVersion', 'Profile', 'ReferenceGrant', 'Registry',
        'RegistryBinding', 'Release', 'ReleaseBinding', 'RenderArtifact', 'RenderBinding',
        'RenderTask', 'Target'] || variables.was.?spec.to[?i] == optional.of(entry))
      message: 'spec.to: group and kind match no kind that a ReferenceGrant applies to;
        write them exactly, without wildcards'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-registry-flavor
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["registries"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Registry' || variables.now.?spec.webhookPath.orValue('')
        == '' || variables.now.?spec.flavor.orValue('') != '' || (oldObject != null &&
        variables.now.?spec.flavor == variables.was.?spec.flavor && !(variables.was.?spec.webhookPath.orValue('')
        == '' || variables.was.?spec.flavor.orValue('') != ''))
      message: 'spec.flavor: is required when spec.webhookPath is set; name the registry''s
        flavor, such as zot, or remove webhookPath'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-registry-hostname
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["registries"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Registry' || !variables.now.?spec.hostname.orValue('').contains('@')
        || (oldObject != null && variables.now.?spec.hostname == variables.was.?spec.hostname
        && !(!variables.was.?spec.hostname.orValue('').contains('@')))
      message: 'spec.hostname: contains a user name or a password; remove the credentials'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-registry-scan-interval
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["registries"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Registry' || variables.now.?spec.scanInterval.orValue('')
        == '' || variables.now.?spec.scanInterval.orValue('').matches('^[+]?(([0-9]+([.][0-9]*)?|[.][0-9]+)([numµμ]?s|m|h))+$')
        && duration(variables.now.?spec.scanInterval.orValue('')) > duration('0s') ||
        (oldObject != null && variables.now.?spec.scanInterval == variables.was.?spec.scanInterval
        && !(variables.was.?spec.scanInterval.orValue('') == '' || variables.was.?spec.scanInterval.orValue('').matches('^[+]?(([0-9]+([.][0-9]*)?|[.][0-9]+)([numµμ]?s|m|h))+$')
        && duration(variables.was.?spec.scanInterval.orValue('')) > duration('0s')))
      message: 'spec.scanInterval: is not a duration greater than zero; write one such
        as 30s, 5m or 1h30m'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-required-fields
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["releases","renderartifacts","renderbindings"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Release' || variables.now.?spec.componentVersionRef.name.orValue('')
        != '' || (oldObject != null && variables.now.?spec.componentVersionRef.name ==
        variables.was.?spec.componentVersionRef.name && !(variables.was.?spec.componentVersionRef.name.orValue('')
        != ''))
      message: 'spec.componentVersionRef.name: must be set; give it a value'
    - expression: request.kind.kind != 'RenderArtifact' || variables.now.?spec.baseURL.orValue('')
        != '' || (oldObject != null && variables.now.?spec.baseURL == variables.was.?spec.baseURL
        && !(variables.was.?spec.baseURL.orValue('') != ''))
      message: 'spec.baseURL: must be set; give it a value'
    - expression: request.kind.kind != 'RenderArtifact' || variables.now.?spec.repository.orValue('')
        != '' || (oldObject != null && variables.now.?spec.repository == variables.was.?spec.repository
        && !(variables.was.?spec.repository.orValue('') != ''))
      message: 'spec.repository: must be set; give it a value'
    - expression: request.kind.kind != 'RenderArtifact' || variables.now.?spec.tag.orValue('')
        != '' || (oldObject != null && variables.now.?spec.tag == variables.was.?spec.tag
        && !(variables.was.?spec.tag.orValue('') != ''))
      message: 'spec.tag: must be set; give it a value'
    - expression: request.kind.kind != 'RenderArtifact' || variables.now.?spec.renderTaskRef.orValue('')
        != '' || (oldObject != null && variables.now.?spec.renderTaskRef == variables.was.?spec.renderTaskRef
        && !(variables.was.?spec.renderTaskRef.orValue('') != ''))
      message: 'spec.renderTaskRef: must be set; give it a value'
    - expression: request.kind.kind != 'RenderBinding' || variables.now.?spec.renderArtifactRef.name.orValue('')
        != '' || (oldObject != null && variables.now.?spec.renderArtifactRef.name == variables.was.?spec.renderArtifactRef.name
        && !(variables.was.?spec.renderArtifactRef.name.orValue('') != ''))
      message: 'spec.renderArtifactRef.name: must be set; give it a value'
    - expression: request.kind.kind != 'RenderBinding' || variables.now.?spec.ownerKind.orValue('')
        != '' || (oldObject != null && variables.now.?spec.ownerKind == variables.was.?spec.ownerKind
        && !(variables.was.?spec.ownerKind.orValue('') != ''))
      message: 'spec.ownerKind: must be set; give it a value'
    - expression: request.kind.kind != 'RenderBinding' || variables.now.?spec.ownerName.orValue('')
        != '' || (oldObject != null && variables.now.?spec.ownerName == variables.was.?spec.ownerName
        && !(variables.was.?spec.ownerName.orValue('') != ''))
      message: 'spec.ownerName: must be set; give it a value'
    - expression: request.kind.kind != 'RenderBinding' || variables.now.?spec.ownerNamespace.orValue('')
        != '' || (oldObject != null && variables.now.?spec.ownerNamespace == variables.was.?spec.ownerNamespace
        && !(variables.was.?spec.ownerNamespace.orValue('') != ''))
      message: 'spec.ownerNamespace: must be set; give it a value'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-selects-everything
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["profiles"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchLabels.orValue({}).size()
        + variables.now.?spec.targetSelector.matchExpressions.orValue([]).size() > 0 ||
        variables.now.?spec.targetVersions.orValue([]).size() > 0 || variables.now.?spec.rollout.hasValue()
        || (oldObject != null && variables.now.?spec.targetSelector == variables.was.?spec.targetSelector
        && !(variables.was.?spec.targetSelector.matchLabels.orValue({}).size() + variables.was.?spec.targetSelector.matchExpressions.orValue([]).size()
        > 0 || variables.was.?spec.targetVersions.orValue([]).size() > 0 || variables.was.?spec.rollout.hasValue()))
      message: 'spec.targetSelector: selects every Target that the Profile can access'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-unique-name-format
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["releases"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Release' || oldObject != null || variables.now.?spec.uniqueName.orValue('')
        == '' || variables.now.?spec.uniqueName.orValue('').matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')
      message: 'spec.uniqueName: is not a valid name for objects on targets; use 1 to
        63 of a-z, 0-9 and ''-'', beginning and ending with a letter or digit'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-valid-selector
spec:
  # If an expression fails, the webhook still validates the request.
  failurePolicy: Ignore
  matchConstraints:
    resourceRules:
      - {apiGroups: [solar.opendefense.cloud], apiVersions: [v1alpha1], operations: [CREATE, UPDATE], resources: ["releases","profiles"]}
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: ["kube-system","kube-node-lease","fleetgate-system"]}
        - {key: fleetgate.io/admission, operator: NotIn, values: [disabled]}
  matchConditions:
    - name: new-spec
      expression: oldObject == null || !has(oldObject.metadata.deletionTimestamp) && object.?spec != oldObject.?spec
  variables:
    - {name: now, expression: dyn(object)}
    - {name: was, expression: "oldObject == null ? dyn({}) : dyn(oldObject)"}
  validations:
    - expression: request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchLabels.orValue({}).all(key,
        value, key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
        && string(key).indexOf('/') <= 253) || variables.now.?spec.antiAffinity.matchLabels
        == variables.was.?spec.antiAffinity.matchLabels
      message: 'spec.antiAffinity.matchLabels: has an invalid label key; use [prefix/]name,
        where name has 1 to 63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchLabels.orValue({}).all(key,
        value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$') ||
        variables.was.?spec.antiAffinity.matchLabels[?key] == optional.of(value))
      message: 'spec.antiAffinity.matchLabels: has an invalid label value; use at most
        63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i,
        entry, entry.?key.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
        && string(entry.?key.orValue('')).indexOf('/') <= 253 || (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue()
        && variables.was.?spec.antiAffinity.matchExpressions[?i].?key == entry.?key))
      message: 'spec.antiAffinity.matchExpressions: has an invalid label key; use [prefix/]name,
        where name has 1 to 63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i,
        entry, entry.?values.orValue([]).all(j, value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
        || variables.was.?spec.antiAffinity.matchExpressions[?i].?values[?j] == optional.of(value)))
      message: 'spec.antiAffinity.matchExpressions: has an invalid label value; use at
        most 63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i,
        entry, entry.?operator.orValue('') in ['In', 'NotIn', 'Exists', 'DoesNotExist']
        || (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue() && variables.was.?spec.antiAffinity.matchExpressions[?i].?operator
        == entry.?operator))
      message: 'spec.antiAffinity.matchExpressions: has an invalid selector operator;
        use In, NotIn, Exists or DoesNotExist'
    - expression: 'request.kind.kind != ''Release'' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i,
        entry, !(entry.?operator.orValue('''') in (entry.?values.orValue([]).size() ==
        0 ? [''In'', ''NotIn''] : [''Exists'', ''DoesNotExist''])) || (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue()
        && variables.was.?spec.antiAffinity.matchExpressions[?i].?operator == entry.?operator)
        && (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue() && variables.was.?spec.antiAffinity.matchExpressions[?i].?values
        == entry.?values))'
      message: 'spec.antiAffinity.matchExpressions: In and NotIn need values, the other
        operators take none; correct the values or the operator'
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchLabels.orValue({}).all(key,
        value, key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
        && string(key).indexOf('/') <= 253) || variables.now.?spec.targetSelector.matchLabels
        == variables.was.?spec.targetSelector.matchLabels
      message: 'spec.targetSelector.matchLabels: has an invalid label key; use [prefix/]name,
        where name has 1 to 63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchLabels.orValue({}).all(key,
        value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$') ||
        variables.was.?spec.targetSelector.matchLabels[?key] == optional.of(value))
      message: 'spec.targetSelector.matchLabels: has an invalid label value; use at most
        63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i,
        entry, entry.?key.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')
        && string(entry.?key.orValue('')).indexOf('/') <= 253 || (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue()
        && variables.was.?spec.targetSelector.matchExpressions[?i].?key == entry.?key))
      message: 'spec.targetSelector.matchExpressions: has an invalid label key; use [prefix/]name,
        where name has 1 to 63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i,
        entry, entry.?values.orValue([]).all(j, value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$')
        || variables.was.?spec.targetSelector.matchExpressions[?i].?values[?j] == optional.of(value)))
      message: 'spec.targetSelector.matchExpressions: has an invalid label value; use
        at most 63 letters, digits, ''-'', ''_'' or ''.'''
    - expression: request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i,
        entry, entry.?operator.orValue('') in ['In', 'NotIn', 'Exists', 'DoesNotExist']
        || (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue() && variables.was.?spec.targetSelector.matchExpressions[?i].?operator
        == entry.?operator))
      message: 'spec.targetSelector.matchExpressions: has an invalid selector operator;
        use In, NotIn, Exists or DoesNotExist'
    - expression: 'request.kind.kind != ''Profile'' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i,
        entry, !(entry.?operator.orValue('''') in (entry.?values.orValue([]).size() ==
        0 ? [''In'', ''NotIn''] : [''Exists'', ''DoesNotExist''])) || (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue()
        && variables.was.?spec.targetSelector.matchExpressions[?i].?operator == entry.?operator)
        && (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue() && variables.was.?spec.targetSelector.matchExpressions[?i].?values
        == entry.?values))'
      message: 'spec.targetSelector.matchExpressions: In and NotIn need values, the other
        operators take none; correct the values or the operator'

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-contradictory-references-enforce
spec:
  policyName: fleetgate-contradictory-references
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-first-unique-name-warn
spec:
  policyName: fleetgate-first-unique-name
  validationActions: [Warn]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-immutable-renderer-config-enforce
spec:
  policyName: fleetgate-immutable-renderer-config
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-immutable-unique-name-enforce
spec:
  policyName: fleetgate-immutable-unique-name
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-no-effect-warn
spec:
  policyName: fleetgate-no-effect
  validationActions: [Warn]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-registry-flavor-enforce
spec:
  policyName: fleetgate-registry-flavor
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-registry-hostname-warn
spec:
  policyName: fleetgate-registry-hostname
  validationActions: [Warn]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-registry-scan-interval-enforce
spec:
  policyName: fleetgate-registry-scan-interval
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-required-fields-enforce
spec:
  policyName: fleetgate-required-fields
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-selects-everything-warn
spec:
  policyName: fleetgate-selects-everything
  validationActions: [Warn]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-unique-name-format-enforce
spec:
  policyName: fleetgate-unique-name-format
  validationActions: [Deny]

---
# Source: fleetgate/templates/rules.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-valid-selector-enforce
spec:
  policyName: fleetgate-valid-selector
  validationActions: [Deny]
