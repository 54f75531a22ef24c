{{- $settings := dict "fail-closed" true "webhook-certs" .Values.certificates.mode }}
{{- if eq .Values.certificates.mode "self" }}
  {{- $_ := set $settings "webhook-key" .Values.certificates.key }}
  {{- $_ = set $settings "webhook-names" (include "fleetgate.hosts" .) }}
{{- end }}
{{- include "fleetgate.controller" (list . "operator" $settings) }}
