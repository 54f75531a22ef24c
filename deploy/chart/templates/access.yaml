{{- include "fleetgate.account" (list . "webhook") }}
{{- include "fleetgate.account" (list . "operator") }}
{{- include "fleetgate.roles" (list . "core") }}
{{- /* What configs watch and apply may also be allowed without Helm, by ClusterRoles with these labels. */}}
{{- include "fleetgate.role" (list . (dict "kind" "ClusterRole" "name" "fleetgate-webhook-watched" "gathers" (list "watched") "accounts" (list "fleetgate-webhook"))) }}
{{- include "fleetgate.role" (list . (dict "kind" "ClusterRole" "name" "fleetgate-operator-configs" "gathers" (list "watched" "applied") "accounts" (list "fleetgate-operator"))) }}
