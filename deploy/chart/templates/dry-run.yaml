{{- if .Values.dryRun.enabled }}
apiVersion: v1
kind: Service
{{ include "fleetgate.metadata" (list . "dry-run") }}
spec:
  selector: {{ include "fleetgate.labels" "webhook" }}
  ports:
    - {name: https, port: 443, targetPort: 8444}
{{- include "fleetgate.roles" (list . "dryRun") }}
{{- end }}
