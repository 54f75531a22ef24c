{{- /* Rules that the API server enforces for tenants, even if the provisioner is compromised. */}}
{{- if .Values.tenants.enabled }}
{{- $trusted := include "fleetgate.trusted" . | splitList "," }}
{{- $protected := concat .Values.tenants.protectedNamespaces (list .Release.Namespace) $trusted | uniq | join "|" | replace "*" ".*" }}
---
# The delegate may write only the eight objects of a boundary, with their expected content.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-tenant-delegate
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [roles, rolebindings]
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [CREATE, UPDATE, DELETE]
        resources: [resourcequotas, limitranges]
  matchConditions:
    - name: delegate
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:fleetgate-tenant-delegate'
  variables:
    - name: subject
      expression: "'{{ include "fleetgate.tenantSubject" . }}'"
    - name: protected
      expression: "'^({{ $protected }})$'"
    - name: written
      expression: "object == null ? '' : object.metadata.name"
    - name: roleOfBinding
      expression: |-
        {
          "openbao-operator-tenant-rolebinding": "openbao-operator-tenant-role",
          "openbao-operator-tenant-secrets-writer-rolebinding": "openbao-operator-tenant-secrets-writer",
          "openbao-operator-tenant-secrets-reader-rolebinding": "openbao-operator-tenant-secrets-reader"
        }
    - name: names
      expression: |-
        {
          "RoleBinding": variables.roleOfBinding.map(binding, binding),
          "Role": variables.roleOfBinding.map(binding, variables.roleOfBinding[binding]),
          "ResourceQuota": ["openbao-operator-tenant-quota"],
          "LimitRange": ["openbao-operator-tenant-limits"]
        }
    - name: rules
      expression: dyn(object).?rules.orValue([])
    # Only the last rule of the reader and writer Roles may name Secrets. Their validations compare all rules.
    - name: secrets
      expression: |-
        variables.rules.size() == 0 ? [] : variables.rules[variables.rules.size() - 1].?resourceNames.orValue([])
    - name: manage
      expression: '["create", "delete", "get", "list", "patch", "update", "watch"]'
    - name: coreRules
      expression: |-
        [
          {"apiGroups": ["openbao.org"], "resources": ["openbaoclusters", "openbaoclusters/status", "openbaoclusters/finalizers"], "verbs": variables.manage},
          {"apiGroups": ["openbao.org"], "resources": ["openbaorestores", "openbaorestores/status", "openbaorestores/finalizers"], "verbs": variables.manage},
          {"apiGroups": ["apps"], "resources": ["statefulsets"], "verbs": variables.manage},
          {"apiGroups": ["apps"], "resources": ["deployments"], "verbs": variables.manage},
          {"apiGroups": [""], "resources": ["services", "configmaps", "serviceaccounts"], "verbs": variables.manage},
          {"apiGroups": [""], "resources": ["events"], "verbs": ["create", "patch"]},
          {"apiGroups": ["events.k8s.io"], "resources": ["events"], "verbs": ["create", "patch"]},
          {"apiGroups": [""], "resources": ["pods"], "verbs": ["delete", "get", "list", "patch", "update", "watch"]},
          {"apiGroups": [""], "resources": ["persistentvolumeclaims"], "verbs": variables.manage},
          {"apiGroups": ["batch"], "resources": ["jobs"], "verbs": variables.manage},
          {"apiGroups": ["policy"], "resources": ["poddisruptionbudgets"], "verbs": variables.manage},
          {"apiGroups": ["networking.k8s.io"], "resources": ["ingresses", "networkpolicies"], "verbs": variables.manage},
          {"apiGroups": ["gateway.networking.k8s.io"], "resources": ["httproutes", "tlsroutes", "backendtlspolicies"], "verbs": variables.manage},
          {"apiGroups": ["rbac.authorization.k8s.io"], "resources": ["roles", "rolebindings"], "verbs": variables.manage},
          {"apiGroups": [""], "resources": ["endpoints"], "verbs": ["get", "list", "watch"]},
          {"apiGroups": ["discovery.k8s.io"], "resources": ["endpointslices"], "verbs": ["get", "list", "watch"]}
        ]
  validations:
    - message: the delegate may not write in a protected namespace
      reason: Forbidden
      expression: |-
        !request.namespace.matches(variables.protected)
    - message: the delegate may write only objects with the expected names
      reason: Forbidden
      expression: |-
        object == null || variables.written in variables.names[request.kind.kind]
    - message: the delegate may not change or delete an object that it does not manage
      reason: Forbidden
      expression: |-
        oldObject == null
        || oldObject.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'openbao-operator'
        || dyn(oldObject).metadata.?managedFields.orValue([]).exists(entry, entry.?manager.orValue('') == 'openbao-provisioner')
    - message: the delegate must set the managed-by label, and may not change owner references or finalizers
      reason: Forbidden
      expression: |-
        object == null || (
          object.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'openbao-operator'
          && dyn(object).metadata.?ownerReferences == (oldObject == null ? optional.none() : dyn(oldObject).metadata.?ownerReferences)
          && dyn(object).metadata.?finalizers == (oldObject == null ? optional.none() : dyn(oldObject).metadata.?finalizers))
    - message: a RoleBinding of the delegate must refer to the Role that matches its name
      reason: Forbidden
      expression: |-
        !(variables.written in variables.roleOfBinding)
        || (dyn(object).roleRef.kind == 'Role' && dyn(object).roleRef.name == variables.roleOfBinding[variables.written])
    - message: a RoleBinding of the delegate must have the controller's ServiceAccount as its only subject
      reason: Forbidden
      expression: |-
        !(variables.written in variables.roleOfBinding)
        || dyn(object).?subjects.orValue([]).map(each, each.kind + ' ' + each.?namespace.orValue('') + '/' + each.name)
          == ['ServiceAccount ' + variables.subject]
    - message: the core Role must have exactly the expected rules
      reason: Forbidden
      expression: |-
        variables.written != 'openbao-operator-tenant-role' || variables.rules == variables.coreRules
    - message: the reader Role may only get Secrets by name, and may not name a root token or unseal key
      reason: Forbidden
      expression: |-
        variables.written != 'openbao-operator-tenant-secrets-reader' || (
          variables.secrets.size() > 0
          && variables.secrets.all(name, name != '' && !name.matches('-(root-token|unseal-key)$'))
          && variables.rules == [
            {"apiGroups": [""], "resources": ["secrets"], "verbs": ["get"], "resourceNames": variables.secrets.map(name, string(name))}])
    - message: the writer Role may only create Secrets, and change the system Secrets of clusters by name
      reason: Forbidden
      expression: |-
        variables.written != 'openbao-operator-tenant-secrets-writer' || (
          variables.secrets.size() > 0
          && variables.secrets.all(name, name.matches('-(root-token|unseal-key|tls-ca|tls-server)$'))
          && variables.rules == [
            {"apiGroups": [""], "resources": ["secrets"], "verbs": ["create"]},
            {"apiGroups": [""], "resources": ["secrets"], "verbs": ["delete", "get", "patch", "update"],
              "resourceNames": variables.secrets.map(name, string(name))}])
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-tenant-delegate
spec:
  policyName: fleetgate-tenant-delegate
  validationActions: [Deny]
---
# The marker and the core Role may be deleted only during cleanup. The policy runs once for each tenant that could hold the namespace.
# Neither the delegate nor the provisioner can delete or retarget a tenant. A binding of another role is not a marker, and is replaced.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-tenant-cleanup
spec:
  failurePolicy: Fail
  paramKind:
    apiVersion: openbao.org/v1alpha1
    kind: OpenBaoTenant
  matchConstraints:
    resourceRules:
      - apiGroups: [rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [DELETE]
        resources: [roles, rolebindings]
        resourceNames: [openbao-operator-tenant-role, openbao-operator-tenant-rolebinding]
  matchConditions:
    - name: delegate
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:fleetgate-tenant-delegate'
    - name: tenant-of-the-namespace
      expression: params.?status.provisionedNamespace.or(params.?spec.targetNamespace).orValue('') == request.namespace
  validations:
    - message: the handoff marker and the core Role may be deleted only when every tenant of the namespace is being deleted
      reason: Forbidden
      expression: |-
        has(params.metadata.deletionTimestamp)
        || dyn(oldObject).?roleRef.optMap(role, role.kind != 'Role' || role.name != 'openbao-operator-tenant-role').orValue(false)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-tenant-cleanup
spec:
  policyName: fleetgate-tenant-cleanup
  validationActions: [Deny]
  # The tenants in the namespace itself.
  paramRef:
    selector: {}
    parameterNotFoundAction: Allow
{{- range $trusted }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-tenant-cleanup-in-{{ . }}
spec:
  policyName: fleetgate-tenant-cleanup
  validationActions: [Deny]
  paramRef:
    namespace: {{ quote . }}
    selector: {}
    parameterNotFoundAction: Allow
{{- end }}
---
# RBAC lets the provisioner patch namespaces and tenants. This policy limits the fields.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-tenant-provisioner
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [""]
        apiVersions: [v1]
        operations: [UPDATE]
        resources: [namespaces]
      - apiGroups: [openbao.org]
        apiVersions: [v1alpha1]
        operations: [UPDATE]
        resources: [openbaotenants, openbaotenants/status]
  matchConditions:
    - name: provisioner
      expression: request.userInfo.username == 'system:serviceaccount:{{ .Release.Namespace }}:fleetgate-provisioner'
  variables:
    - name: protected
      expression: "'^({{ $protected }})$'"
    - name: before
      expression: dyn(oldObject)
    - name: after
      expression: dyn(object)
    - name: isNamespace
      expression: request.kind.kind == 'Namespace'
    - name: finalizer
      expression: "variables.isNamespace ? '' : 'openbao.org/openbaotenant-finalizer'"
  validations:
    - message: the provisioner may not change a protected namespace
      reason: Forbidden
      expression: |-
        !variables.isNamespace || !request.name.matches(variables.protected)
    - message: the provisioner may not change labels, except to set the three Pod Security labels to restricted
      reason: Forbidden
      expression: |-
        variables.before.metadata.?labels.orValue({}).all(key, key in variables.after.metadata.?labels.orValue({}))
        && variables.after.metadata.?labels.orValue({}).all(key,
          variables.after.metadata.labels[?key] == variables.before.metadata.?labels[?key]
          || (key.matches('^pod-security[.]kubernetes[.]io/(enforce|audit|warn)$') && variables.after.metadata.labels[key] == 'restricted'))
    - message: the provisioner may not change the spec, annotations, owner references or other controllers' finalizers
      reason: Forbidden
      expression: |-
        variables.after.?spec == variables.before.?spec
        && variables.after.metadata.?annotations == variables.before.metadata.?annotations
        && variables.after.metadata.?ownerReferences == variables.before.metadata.?ownerReferences
        && variables.after.metadata.?finalizers.orValue([]).filter(name, name != variables.finalizer)
          == variables.before.metadata.?finalizers.orValue([]).filter(name, name != variables.finalizer)
    - message: the provisioner may set status.provisionedNamespace only to the tenant's target namespace
      reason: Forbidden
      expression: |-
        variables.after.?status.provisionedNamespace in [
          optional.none(), variables.after.?spec.targetNamespace, variables.before.?status.provisionedNamespace]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-tenant-provisioner
spec:
  policyName: fleetgate-tenant-provisioner
  validationActions: [Deny]
---
# Enforces the targeting rule without the webhook. It never blocks updates to the rest of a stored tenant.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-tenant-targeting
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [openbao.org]
        apiVersions: [v1alpha1]
        operations: [CREATE, UPDATE]
        resources: [openbaotenants]
  matchConditions:
    - name: new-target
      expression: |-
        oldObject == null || (!has(oldObject.metadata.deletionTimestamp) && object.?spec.targetNamespace != oldObject.?spec.targetNamespace)
  variables:
    - name: isTrusted
      expression: request.namespace in {{ toJson $trusted }}
    - name: protected
      expression: "'^({{ $protected }})$'"
    - name: target
      expression: object.?spec.targetNamespace.orValue('')
    - name: begun
      expression: |-
        oldObject == null ? '' : oldObject.?status.provisionedNamespace.orValue(
          'openbao.org/openbaotenant-finalizer' in oldObject.metadata.?finalizers.orValue([]) ? oldObject.?spec.targetNamespace.orValue('') : '')
    - name: label
      expression: "'^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$'"
  validations:
    - message: "spec.targetNamespace: must be set; set it to the namespace to provision"
      reason: Forbidden
      expression: |-
        variables.target != ''
    - message: "spec.targetNamespace: security violation: in self-service mode target your own namespace, or have an administrator create the tenant"
      reason: Forbidden
      expression: |-
        variables.isTrusted || variables.target == request.namespace
    - message: "spec.targetNamespace: is not a valid namespace name; use 1 to 63 of a-z, 0-9 and '-', beginning and ending with a letter or digit"
      reason: Forbidden
      expression: |-
        variables.target.matches(variables.label)
    - message: "spec.targetNamespace: security violation: that namespace is protected; give the tenant a namespace of its own"
      reason: Forbidden
      expression: |-
        !variables.target.matches(variables.protected)
    - message: "spec.targetNamespace: cannot change once the namespace is provisioned; keep it, and create another tenant for another namespace"
      reason: Forbidden
      expression: |-
        variables.target == variables.begun
        || !variables.isTrusted || !variables.begun.matches(variables.label) || variables.begun.matches(variables.protected)
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-tenant-targeting
spec:
  policyName: fleetgate-tenant-targeting
  validationActions: [Deny]
---
# Anyone who may bind roles in a namespace could forge a marker. Only the delegate, or a user who may impersonate it, can create one.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: fleetgate-tenant-marker
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [rbac.authorization.k8s.io]
        apiVersions: [v1]
        operations: [CREATE, UPDATE]
        resources: [rolebindings]
        resourceNames: [openbao-operator-tenant-rolebinding]
  matchConditions:
    - name: others
      expression: request.userInfo.username != 'system:serviceaccount:{{ .Release.Namespace }}:fleetgate-tenant-delegate'
  validations:
    - message: only the provisioner may create the handoff marker; create an OpenBaoTenant for the namespace
      reason: Forbidden
      expression: |-
        object.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') != 'openbao-operator'
        || (oldObject != null && object.?subjects == oldObject.?subjects
          && oldObject.metadata.?labels[?'app.kubernetes.io/managed-by'].orValue('') == 'openbao-operator')
        || authorizer.group('').resource('serviceaccounts').namespace('{{ .Release.Namespace }}').name('fleetgate-tenant-delegate')
          .check('impersonate').allowed()
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: fleetgate-tenant-marker
spec:
  policyName: fleetgate-tenant-marker
  validationActions: [Deny]
{{- end }}
