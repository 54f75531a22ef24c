{{- if .Values.tenants.enabled }}
{{- include "fleetgate.account" (list . "provisioner") }}
{{- include "fleetgate.account" (list . "tenant-delegate") }}
automountServiceAccountToken: false
{{- include "fleetgate.roles" (list . "tenants") }}
{{- end }}
