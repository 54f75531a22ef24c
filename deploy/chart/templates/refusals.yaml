{{- /* Validation that values.schema.json cannot express. Renders nothing. */}}
{{- if not (or (include "fleetgate.enabled" (list . "rollouts")) (include "fleetgate.enabled" (list . "templates")) .Values.tenants.enabled) }}
  {{- fail "rollouts.enabled, templates.enabled and tenants.enabled are all false; enable at least one feature" }}
{{- end }}

{{- $mode := .Values.certificates.mode }}
{{- range $path, $value := dict "webhook.caBundle" .Values.webhook.caBundle "certificates.secretName" .Values.certificates.secretName }}
  {{- if and (eq $mode "files") (not $value) }}
    {{- fail (print $path ": must be set with certificates.mode=files; set it, or let the operator issue certificates with certificates.mode=self") }}
  {{- else if and (ne $mode "files") $value }}
    {{- fail (print $path ": cannot be set with certificates.mode=" $mode "; remove it, or use certificates.mode=files") }}
  {{- end }}
{{- end }}
{{- with .Values.webhook.caBundle | b64dec }}
  {{- if or (contains "PRIVATE KEY" .) (not (contains "-----END CERTIFICATE-----" .)) }}
    {{- fail "webhook.caBundle: must be base64-encoded PEM certificates without a key; use the output of `base64 -w0 ca.crt`" }}
  {{- end }}
{{- end }}

{{- if and (eq $mode "cert-manager") (not (.Capabilities.APIVersions.Has "cert-manager.io/v1")) }}
  {{- fail "certificates.mode: this cluster has no cert-manager; install it first, or use certificates.mode=self (helm template needs --api-versions=cert-manager.io/v1)" }}
{{- end }}

{{- if and .Values.webhook.pathSecret (not .Values.webhook.url) }}
  {{- fail "webhook.pathSecret: is only used with webhook.url, because otherwise the operator generates the secret path; remove it" }}
{{- end }}

{{- if lt (int .Values.webhook.replicas) 2 }}
  {{- fail "webhook.replicas: with fewer than 2 replicas, losing one Pod blocks every change to the fleet; run at least 2" }}
{{- end }}

{{- range $key, $component := dict "webhook" "webhook" "dryRun" "dry-run" }}
  {{- if eq (include "fleetgate.port" (list $ $component "https")) (include "fleetgate.port" (list $ $component "management")) }}
    {{- fail (printf "%s.ports.https: is the same as %s.ports.management; change one of them" $key $key) }}
  {{- end }}
{{- end }}

{{- $podLabels := dict "pods.labels" .Values.pods.labels }}
{{- range $key := list "webhook" "dryRun" "operator" "provisioner" }}
  {{- $_ := set $podLabels (print $key ".podLabels") (get $.Values $key).podLabels }}
  {{- range $i, $volume := (get $.Values $key).extraVolumes }}
    {{- if has $volume.name (list "tmp" "certificates" "client-ca" "registry-ca") }}
      {{- fail (printf "%s.extraVolumes[%d].name: the chart uses the name %s; choose another" $key $i $volume.name) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- range $path, $labels := $podLabels }}
  {{- range $label, $_ := pick ($labels | default dict) "app.kubernetes.io/name" "app.kubernetes.io/component" }}
    {{- fail (printf "%s: the chart sets %s, because it selects Pods by that label; remove it" $path $label) }}
  {{- end }}
{{- end }}

{{- if and .Values.networkPolicy.monitoring (not .Values.networkPolicy.apiServers) }}
  {{- fail "networkPolicy.apiServers: must be set with networkPolicy.monitoring, because `fleetgate doctor` connects through the API server; list the addresses of the API servers" }}
{{- end }}

{{- range $use, $entries := pick .Values.templates "watch" "apply" }}
  {{- range $i, $entry := $entries }}
    {{- if eq (empty $entry.namespaces) (empty $entry.clusterWide) }}
      {{- fail (printf "templates.%s[%d]: needs exactly one of namespaces and clusterWide: true" $use $i) }}
    {{- end }}
  {{- end }}
{{- end }}
