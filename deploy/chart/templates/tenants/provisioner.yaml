{{- if .Values.tenants.enabled }}
{{- include "fleetgate.controller" (list . "provisioner" (dict "controllers" "tenants")) }}
{{- end }}
