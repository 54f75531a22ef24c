# Generated from io.fleetgate.admission by `make manifests`, not edited by hand.
---
types:
  default: "enforce"
  modes:
  - "enforce"
required-fields:
  default: "enforce"
  modes:
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "releases"
  - "renderartifacts"
  - "renderbindings"
  validations:
  - message: "spec.componentVersionRef.name: must be set; give it a value"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.componentVersionRef.name.orValue('') != '' || (oldObject != null && variables.now.?spec.componentVersionRef.name == variables.was.?spec.componentVersionRef.name && !(variables.was.?spec.componentVersionRef.name.orValue('') != ''))"
  - message: "spec.baseURL: must be set; give it a value"
    expression: "request.kind.kind != 'RenderArtifact' || variables.now.?spec.baseURL.orValue('') != '' || (oldObject != null && variables.now.?spec.baseURL == variables.was.?spec.baseURL && !(variables.was.?spec.baseURL.orValue('') != ''))"
  - message: "spec.repository: must be set; give it a value"
    expression: "request.kind.kind != 'RenderArtifact' || variables.now.?spec.repository.orValue('') != '' || (oldObject != null && variables.now.?spec.repository == variables.was.?spec.repository && !(variables.was.?spec.repository.orValue('') != ''))"
  - message: "spec.tag: must be set; give it a value"
    expression: "request.kind.kind != 'RenderArtifact' || variables.now.?spec.tag.orValue('') != '' || (oldObject != null && variables.now.?spec.tag == variables.was.?spec.tag && !(variables.was.?spec.tag.orValue('') != ''))"
  - message: "spec.renderTaskRef: must be set; give it a value"
    expression: "request.kind.kind != 'RenderArtifact' || variables.now.?spec.renderTaskRef.orValue('') != '' || (oldObject != null && variables.now.?spec.renderTaskRef == variables.was.?spec.renderTaskRef && !(variables.was.?spec.renderTaskRef.orValue('') != ''))"
  - message: "spec.renderArtifactRef.name: must be set; give it a value"
    expression: "request.kind.kind != 'RenderBinding' || variables.now.?spec.renderArtifactRef.name.orValue('') != '' || (oldObject != null && variables.now.?spec.renderArtifactRef.name == variables.was.?spec.renderArtifactRef.name && !(variables.was.?spec.renderArtifactRef.name.orValue('') != ''))"
  - message: "spec.ownerKind: must be set; give it a value"
    expression: "request.kind.kind != 'RenderBinding' || variables.now.?spec.ownerKind.orValue('') != '' || (oldObject != null && variables.now.?spec.ownerKind == variables.was.?spec.ownerKind && !(variables.was.?spec.ownerKind.orValue('') != ''))"
  - message: "spec.ownerName: must be set; give it a value"
    expression: "request.kind.kind != 'RenderBinding' || variables.now.?spec.ownerName.orValue('') != '' || (oldObject != null && variables.now.?spec.ownerName == variables.was.?spec.ownerName && !(variables.was.?spec.ownerName.orValue('') != ''))"
  - message: "spec.ownerNamespace: must be set; give it a value"
    expression: "request.kind.kind != 'RenderBinding' || variables.now.?spec.ownerNamespace.orValue('') != '' || (oldObject != null && variables.now.?spec.ownerNamespace == variables.was.?spec.ownerNamespace && !(variables.was.?spec.ownerNamespace.orValue('') != ''))"
registry-flavor:
  default: "enforce"
  modes:
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "registries"
  validations:
  - message: "spec.flavor: is required when spec.webhookPath is set; name the registry's flavor, such as zot, or remove webhookPath"
    expression: "request.kind.kind != 'Registry' || variables.now.?spec.webhookPath.orValue('') == '' || variables.now.?spec.flavor.orValue('') != '' || (oldObject != null && variables.now.?spec.flavor == variables.was.?spec.flavor && !(variables.was.?spec.webhookPath.orValue('') == '' || variables.was.?spec.flavor.orValue('') != ''))"
registry-scan-interval:
  default: "enforce"
  modes:
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "registries"
  validations:
  - message: "spec.scanInterval: is not a duration greater than zero; write one such as 30s, 5m or 1h30m"
    expression: "request.kind.kind != 'Registry' || variables.now.?spec.scanInterval.orValue('') == '' || variables.now.?spec.scanInterval.orValue('').matches('^[+]?(([0-9]+([.][0-9]*)?|[.][0-9]+)([numµμ]?s|m|h))+$') && duration(variables.now.?spec.scanInterval.orValue('')) > duration('0s') || (oldObject != null && variables.now.?spec.scanInterval == variables.was.?spec.scanInterval && !(variables.was.?spec.scanInterval.orValue('') == '' || variables.was.?spec.scanInterval.orValue('').matches('^[+]?(([0-9]+([.][0-9]*)?|[.][0-9]+)([numµμ]?s|m|h))+$') && duration(variables.was.?spec.scanInterval.orValue('')) > duration('0s')))"
immutable-unique-name:
  default: "enforce"
  modes:
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "releases"
  validations:
  - message: "spec.uniqueName: is immutable once set; keep the value, or create another Release"
    expression: "request.kind.kind != 'Release' || oldObject == null || variables.was.?spec.uniqueName.orValue('') == '' || variables.now.?spec.uniqueName == variables.was.?spec.uniqueName"
immutable-renderer-config:
  default: "enforce"
  modes:
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "rendertasks"
  validations:
  - message: "spec: type, release and bootstrap are immutable; create another RenderTask"
    expression: "request.kind.kind != 'RenderTask' || oldObject == null || variables.now.?spec.type.orValue('') == variables.was.?spec.type.orValue('') && variables.now.?spec.release.targetNamespace.orValue('') == variables.was.?spec.release.targetNamespace.orValue('') && variables.now.?spec.release.input.component.name.orValue('') == variables.was.?spec.release.input.component.name.orValue('') && variables.now.?spec.release.input.entrypoint.resourceName.orValue('') == variables.was.?spec.release.input.entrypoint.resourceName.orValue('') && variables.now.?spec.release.input.entrypoint.type.orValue('') == variables.was.?spec.release.input.entrypoint.type.orValue('') && variables.now.?spec.release.chart.name.orValue('') == variables.was.?spec.release.chart.name.orValue('') && variables.now.?spec.bootstrap.chart.name.orValue('') == variables.was.?spec.bootstrap.chart.name.orValue('') && variables.now.?spec.release.chart.description.orValue('') == variables.was.?spec.release.chart.description.orValue('') && variables.now.?spec.bootstrap.chart.description.orValue('') == variables.was.?spec.bootstrap.chart.description.orValue('') && variables.now.?spec.release.chart.version.orValue('') == variables.was.?spec.release.chart.version.orValue('') && variables.now.?spec.bootstrap.chart.version.orValue('') == variables.was.?spec.bootstrap.chart.version.orValue('') && variables.now.?spec.release.chart.appVersion.orValue('') == variables.was.?spec.release.chart.appVersion.orValue('') && variables.now.?spec.bootstrap.chart.appVersion.orValue('') == variables.was.?spec.bootstrap.chart.appVersion.orValue('')"
contradictory-references:
  default: "enforce"
  modes:
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "releases"
  - "releasebindings"
  - "registrybindings"
  - "targets"
  validations:
  - message: "spec.componentVersionRef.namespace: differs from spec.componentVersionNamespace; keep one of the two"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.componentVersionRef.namespace.orValue('') == '' || variables.now.?spec.componentVersionNamespace.orValue('') in ['', string(variables.now.?spec.componentVersionRef.namespace.orValue(''))] || (oldObject != null && variables.now.?spec.componentVersionRef.namespace == variables.was.?spec.componentVersionRef.namespace && variables.now.?spec.componentVersionNamespace == variables.was.?spec.componentVersionNamespace && !(variables.was.?spec.componentVersionRef.namespace.orValue('') == '' || variables.was.?spec.componentVersionNamespace.orValue('') in ['', string(variables.was.?spec.componentVersionRef.namespace.orValue(''))]))"
  - message: "spec.targetRef.namespace: differs from spec.targetNamespace; keep one of the two"
    expression: "request.kind.kind != 'ReleaseBinding' || variables.now.?spec.targetRef.namespace.orValue('') == '' || variables.now.?spec.targetNamespace.orValue('') in ['', string(variables.now.?spec.targetRef.namespace.orValue(''))] || (oldObject != null && variables.now.?spec.targetRef.namespace == variables.was.?spec.targetRef.namespace && variables.now.?spec.targetNamespace == variables.was.?spec.targetNamespace && !(variables.was.?spec.targetRef.namespace.orValue('') == '' || variables.was.?spec.targetNamespace.orValue('') in ['', string(variables.was.?spec.targetRef.namespace.orValue(''))]))"
  - message: "spec.targetRef.namespace: differs from spec.targetNamespace; keep one of the two"
    expression: "request.kind.kind != 'RegistryBinding' || variables.now.?spec.targetRef.namespace.orValue('') == '' || variables.now.?spec.targetNamespace.orValue('') in ['', string(variables.now.?spec.targetRef.namespace.orValue(''))] || (oldObject != null && variables.now.?spec.targetRef.namespace == variables.was.?spec.targetRef.namespace && variables.now.?spec.targetNamespace == variables.was.?spec.targetNamespace && !(variables.was.?spec.targetRef.namespace.orValue('') == '' || variables.was.?spec.targetNamespace.orValue('') in ['', string(variables.was.?spec.targetRef.namespace.orValue(''))]))"
  - message: "spec.renderRegistryRef.namespace: differs from spec.renderRegistryNamespace; keep one of the two"
    expression: "request.kind.kind != 'Target' || variables.now.?spec.renderRegistryRef.namespace.orValue('') == '' || variables.now.?spec.renderRegistryNamespace.orValue('') in ['', string(variables.now.?spec.renderRegistryRef.namespace.orValue(''))] || (oldObject != null && variables.now.?spec.renderRegistryRef.namespace == variables.was.?spec.renderRegistryRef.namespace && variables.now.?spec.renderRegistryNamespace == variables.was.?spec.renderRegistryNamespace && !(variables.was.?spec.renderRegistryRef.namespace.orValue('') == '' || variables.was.?spec.renderRegistryNamespace.orValue('') in ['', string(variables.was.?spec.renderRegistryRef.namespace.orValue(''))]))"
config-structure:
  default: "enforce"
  modes:
  - "enforce"
config-templates:
  default: "enforce"
  modes:
  - "enforce"
tenant-spec:
  default: "enforce"
  modes:
  - "enforce"
tenant-holder:
  default: "enforce"
  modes:
  - "enforce"
secret-references:
  default: "enforce"
  modes:
  - "enforce"
  group: "openbao.org"
  resources:
  - "openbaoclusters"
  - "openbaorestores"
  validations:
  - message: "spec.unseal.credentialsSecretRef.name: is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name"
    expression: "request.kind.kind != 'OpenBaoCluster' || variables.now.?spec.unseal.credentialsSecretRef.name.orValue('').size() <= 253 && variables.now.?spec.unseal.credentialsSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.now.?spec.unseal.credentialsSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$') || (oldObject != null && variables.now.?spec.unseal.credentialsSecretRef.name == variables.was.?spec.unseal.credentialsSecretRef.name && !(variables.was.?spec.unseal.credentialsSecretRef.name.orValue('').size() <= 253 && variables.was.?spec.unseal.credentialsSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.was.?spec.unseal.credentialsSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$')))"
  - message: "spec.backup.target.credentialsSecretRef.name: is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name"
    expression: "request.kind.kind != 'OpenBaoCluster' || variables.now.?spec.backup.target.credentialsSecretRef.name.orValue('').size() <= 253 && variables.now.?spec.backup.target.credentialsSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.now.?spec.backup.target.credentialsSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$') || (oldObject != null && variables.now.?spec.backup.target.credentialsSecretRef.name == variables.was.?spec.backup.target.credentialsSecretRef.name && !(variables.was.?spec.backup.target.credentialsSecretRef.name.orValue('').size() <= 253 && variables.was.?spec.backup.target.credentialsSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.was.?spec.backup.target.credentialsSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$')))"
  - message: "spec.backup.tokenSecretRef.name: is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name"
    expression: "request.kind.kind != 'OpenBaoCluster' || variables.now.?spec.backup.tokenSecretRef.name.orValue('').size() <= 253 && variables.now.?spec.backup.tokenSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.now.?spec.backup.tokenSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$') || (oldObject != null && variables.now.?spec.backup.tokenSecretRef.name == variables.was.?spec.backup.tokenSecretRef.name && !(variables.was.?spec.backup.tokenSecretRef.name.orValue('').size() <= 253 && variables.was.?spec.backup.tokenSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.was.?spec.backup.tokenSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$')))"
  - message: "spec.upgrade.tokenSecretRef.name: is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name"
    expression: "request.kind.kind != 'OpenBaoCluster' || variables.now.?spec.upgrade.tokenSecretRef.name.orValue('').size() <= 253 && variables.now.?spec.upgrade.tokenSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.now.?spec.upgrade.tokenSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$') || (oldObject != null && variables.now.?spec.upgrade.tokenSecretRef.name == variables.was.?spec.upgrade.tokenSecretRef.name && !(variables.was.?spec.upgrade.tokenSecretRef.name.orValue('').size() <= 253 && variables.was.?spec.upgrade.tokenSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.was.?spec.upgrade.tokenSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$')))"
  - message: "spec.tokenSecretRef.name: is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name"
    expression: "request.kind.kind != 'OpenBaoRestore' || variables.now.?spec.tokenSecretRef.name.orValue('').size() <= 253 && variables.now.?spec.tokenSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.now.?spec.tokenSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$') || (oldObject != null && variables.now.?spec.tokenSecretRef.name == variables.was.?spec.tokenSecretRef.name && !(variables.was.?spec.tokenSecretRef.name.orValue('').size() <= 253 && variables.was.?spec.tokenSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.was.?spec.tokenSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$')))"
  - message: "spec.source.target.credentialsSecretRef.name: is not a valid Secret name, or is reserved for the system Secrets of clusters; use a different name"
    expression: "request.kind.kind != 'OpenBaoRestore' || variables.now.?spec.source.target.credentialsSecretRef.name.orValue('').size() <= 253 && variables.now.?spec.source.target.credentialsSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.now.?spec.source.target.credentialsSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$') || (oldObject != null && variables.now.?spec.source.target.credentialsSecretRef.name == variables.was.?spec.source.target.credentialsSecretRef.name && !(variables.was.?spec.source.target.credentialsSecretRef.name.orValue('').size() <= 253 && variables.was.?spec.source.target.credentialsSecretRef.name.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*)?$') && !variables.was.?spec.source.target.credentialsSecretRef.name.orValue('').matches('(-root-token|-unseal-key|-tls-ca|-tls-server)$')))"
unique-name-format:
  default: "enforce"
  modes:
  - "off"
  - "warn"
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "releases"
  validations:
  - message: "spec.uniqueName: is not a valid name for objects on targets; use 1 to 63 of a-z, 0-9 and '-', beginning and ending with a letter or digit"
    expression: "request.kind.kind != 'Release' || oldObject != null || variables.now.?spec.uniqueName.orValue('') == '' || variables.now.?spec.uniqueName.orValue('').matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')"
valid-selector:
  default: "enforce"
  modes:
  - "off"
  - "warn"
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "releases"
  - "profiles"
  validations:
  - message: "spec.antiAffinity.matchLabels: has an invalid label key; use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchLabels.orValue({}).all(key, value, key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && string(key).indexOf('/') <= 253) || variables.now.?spec.antiAffinity.matchLabels == variables.was.?spec.antiAffinity.matchLabels"
  - message: "spec.antiAffinity.matchLabels: has an invalid label value; use at most 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchLabels.orValue({}).all(key, value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$') || variables.was.?spec.antiAffinity.matchLabels[?key] == optional.of(value))"
  - message: "spec.antiAffinity.matchExpressions: has an invalid label key; use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i, entry, entry.?key.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && string(entry.?key.orValue('')).indexOf('/') <= 253 || (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue() && variables.was.?spec.antiAffinity.matchExpressions[?i].?key == entry.?key))"
  - message: "spec.antiAffinity.matchExpressions: has an invalid label value; use at most 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i, entry, entry.?values.orValue([]).all(j, value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$') || variables.was.?spec.antiAffinity.matchExpressions[?i].?values[?j] == optional.of(value)))"
  - message: "spec.antiAffinity.matchExpressions: has an invalid selector operator; use In, NotIn, Exists or DoesNotExist"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i, entry, entry.?operator.orValue('') in ['In', 'NotIn', 'Exists', 'DoesNotExist'] || (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue() && variables.was.?spec.antiAffinity.matchExpressions[?i].?operator == entry.?operator))"
  - message: "spec.antiAffinity.matchExpressions: In and NotIn need values, the other operators take none; correct the values or the operator"
    expression: "request.kind.kind != 'Release' || variables.now.?spec.antiAffinity.matchExpressions.orValue([]).all(i, entry, !(entry.?operator.orValue('') in (entry.?values.orValue([]).size() == 0 ? ['In', 'NotIn'] : ['Exists', 'DoesNotExist'])) || (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue() && variables.was.?spec.antiAffinity.matchExpressions[?i].?operator == entry.?operator) && (variables.was.?spec.antiAffinity.matchExpressions[?i].hasValue() && variables.was.?spec.antiAffinity.matchExpressions[?i].?values == entry.?values))"
  - message: "spec.targetSelector.matchLabels: has an invalid label key; use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchLabels.orValue({}).all(key, value, key.matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && string(key).indexOf('/') <= 253) || variables.now.?spec.targetSelector.matchLabels == variables.was.?spec.targetSelector.matchLabels"
  - message: "spec.targetSelector.matchLabels: has an invalid label value; use at most 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchLabels.orValue({}).all(key, value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$') || variables.was.?spec.targetSelector.matchLabels[?key] == optional.of(value))"
  - message: "spec.targetSelector.matchExpressions: has an invalid label key; use [prefix/]name, where name has 1 to 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i, entry, entry.?key.orValue('').matches('^([a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$') && string(entry.?key.orValue('')).indexOf('/') <= 253 || (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue() && variables.was.?spec.targetSelector.matchExpressions[?i].?key == entry.?key))"
  - message: "spec.targetSelector.matchExpressions: has an invalid label value; use at most 63 letters, digits, '-', '_' or '.'"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i, entry, entry.?values.orValue([]).all(j, value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$') || variables.was.?spec.targetSelector.matchExpressions[?i].?values[?j] == optional.of(value)))"
  - message: "spec.targetSelector.matchExpressions: has an invalid selector operator; use In, NotIn, Exists or DoesNotExist"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i, entry, entry.?operator.orValue('') in ['In', 'NotIn', 'Exists', 'DoesNotExist'] || (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue() && variables.was.?spec.targetSelector.matchExpressions[?i].?operator == entry.?operator))"
  - message: "spec.targetSelector.matchExpressions: In and NotIn need values, the other operators take none; correct the values or the operator"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchExpressions.orValue([]).all(i, entry, !(entry.?operator.orValue('') in (entry.?values.orValue([]).size() == 0 ? ['In', 'NotIn'] : ['Exists', 'DoesNotExist'])) || (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue() && variables.was.?spec.targetSelector.matchExpressions[?i].?operator == entry.?operator) && (variables.was.?spec.targetSelector.matchExpressions[?i].hasValue() && variables.was.?spec.targetSelector.matchExpressions[?i].?values == entry.?values))"
valid-rollout:
  default: "enforce"
  modes:
  - "off"
  - "warn"
  - "enforce"
blast-radius:
  default: "enforce"
  modes:
  - "off"
  - "warn"
  - "enforce"
first-unique-name:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "releases"
  validations:
  - message: "spec.uniqueName: changes the effective unique name; use the value of status.effectiveUniqueName to keep the installed release"
    expression: "request.kind.kind != 'Release' || oldObject == null || variables.was.?spec.uniqueName.orValue('') != '' || variables.now.?spec.uniqueName.orValue('') == '' || variables.was.?status.effectiveUniqueName.orValue('') in ['', string(variables.now.?spec.uniqueName.orValue(''))]"
  - message: "spec.uniqueName: is not a valid name for objects on targets; choose a DNS label"
    expression: "request.kind.kind != 'Release' || oldObject == null || variables.was.?spec.uniqueName.orValue('') != '' || variables.now.?spec.uniqueName.orValue('') == '' || variables.now.?spec.uniqueName.orValue('').matches('^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$')"
registry-hostname:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "registries"
  validations:
  - message: "spec.hostname: contains a user name or a password; remove the credentials"
    expression: "request.kind.kind != 'Registry' || !variables.now.?spec.hostname.orValue('').contains('@') || (oldObject != null && variables.now.?spec.hostname == variables.was.?spec.hostname && !(!variables.was.?spec.hostname.orValue('').contains('@')))"
unknown-fields:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
missing-grant:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
missing-reference:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
no-effect:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "profiles"
  - "referencegrants"
  validations:
  - message: "spec.releaseRef.name: is empty, so the Profile creates no bindings; name the Release to roll out"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.releaseRef.name.orValue('') != '' || (oldObject != null && variables.now.?spec.releaseRef.name == variables.was.?spec.releaseRef.name && !(variables.was.?spec.releaseRef.name.orValue('') != ''))"
  - message: "spec.from: is empty, so nothing is granted"
    expression: "request.kind.kind != 'ReferenceGrant' || variables.now.?spec.from.orValue([]).size() > 0 || (oldObject != null && variables.now.?spec.from == variables.was.?spec.from && !(variables.was.?spec.from.orValue([]).size() > 0))"
  - message: "spec.to: is empty, so nothing is granted"
    expression: "request.kind.kind != 'ReferenceGrant' || variables.now.?spec.to.orValue([]).size() > 0 || (oldObject != null && variables.now.?spec.to == variables.was.?spec.to && !(variables.was.?spec.to.orValue([]).size() > 0))"
  - message: "spec.from: group and kind match no kind that a ReferenceGrant applies to; write them exactly, without wildcards"
    expression: "request.kind.kind != 'ReferenceGrant' || variables.now.?spec.from.orValue([]).all(i, entry, entry.?group.orValue('') == 'solar.opendefense.cloud' && entry.?kind.orValue('') in ['Component', 'ComponentVersion', 'Profile', 'ReferenceGrant', 'Registry', 'RegistryBinding', 'Release', 'ReleaseBinding', 'RenderArtifact', 'RenderBinding', 'RenderTask', 'Target'] || variables.was.?spec.from[?i] == optional.of(entry))"
  - message: "spec.to: group and kind match no kind that a ReferenceGrant applies to; write them exactly, without wildcards"
    expression: "request.kind.kind != 'ReferenceGrant' || variables.now.?spec.to.orValue([]).all(i, entry, entry.?group.orValue('') == 'solar.opendefense.cloud' && entry.?kind.orValue('') in ['Component', 'ComponentVersion', 'Profile', 'ReferenceGrant', 'Registry', 'RegistryBinding', 'Release', 'ReleaseBinding', 'RenderArtifact', 'RenderBinding', 'RenderTask', 'Target'] || variables.was.?spec.to[?i] == optional.of(entry))"
selects-everything:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
  group: "solar.opendefense.cloud"
  resources:
  - "profiles"
  validations:
  - message: "spec.targetSelector: selects every Target that the Profile can access"
    expression: "request.kind.kind != 'Profile' || variables.now.?spec.targetSelector.matchLabels.orValue({}).size() + variables.now.?spec.targetSelector.matchExpressions.orValue([]).size() > 0 || variables.now.?spec.targetVersions.orValue([]).size() > 0 || variables.now.?spec.rollout.hasValue() || (oldObject != null && variables.now.?spec.targetSelector == variables.was.?spec.targetSelector && !(variables.was.?spec.targetSelector.matchLabels.orValue({}).size() + variables.was.?spec.targetSelector.matchExpressions.orValue([]).size() > 0 || variables.was.?spec.targetVersions.orValue([]).size() > 0 || variables.was.?spec.rollout.hasValue()))"
skipped-targets:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
target-changes:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
target-reinstalls:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
tenant-eviction:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
silent-absence:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
priority-ties:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
duplicate-output-names:
  default: "warn"
  modes:
  - "off"
  - "warn"
  - "enforce"
boundary-changes:
  default: "warn"
  modes:
  - "off"
  - "warn"
missing-tenant:
  default: "warn"
  modes:
  - "off"
  - "warn"
live-bindings:
  default: "warn"
  modes:
  - "off"
  - "warn"
stays-terminating:
  default: "warn"
  modes:
  - "off"
  - "warn"
