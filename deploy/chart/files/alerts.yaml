# Each alert has a runbook in docs/operations/runbooks.md.
groups:
  - name: fleetgate
    rules:
      - alert: FleetgateWebhookDown
        expr: absent(fleetgate_ready == 1)
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "No replica of the webhook is ready."}
      - alert: FleetgateAdmissionOpen
        expr: max(fleetgate_operator_admission_open) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The webhook fails open: changes are admitted when it does not respond."}
      - alert: FleetgateAdmissionUndecided
        expr: sum(rate(fleetgate_admission_requests_total{outcome="undecided"}[5m])) / sum(rate(fleetgate_admission_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "More than 5% of admission requests get no decision."}
      - alert: FleetgateAdmissionSlow
        expr: sum(rate(fleetgate_admission_duration_seconds_bucket{le="0.5"}[5m])) / sum(rate(fleetgate_admission_duration_seconds_bucket{le="+Inf"}[5m])) < 0.99
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "More than 1% of admission requests take over 500 ms."}
      - alert: FleetgateStoreIncomplete
        expr: min by (job, kind) (fleetgate_store_complete or fleetgate_operator_store_complete) == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "The {{ $labels.kind }} cache of {{ $labels.job }} is not synced."}
      - alert: FleetgateMemoryHigh
        expr: max by (job) (fleetgate_memory_usage_ratio or fleetgate_operator_memory_usage_ratio) > 0.75
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The cache of {{ $labels.job }} is close to its memory limit."}
      - alert: FleetgateObjectSetAside
        expr: max by (kind) (fleetgate_store_set_aside_objects) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "A stored {{ $labels.kind }} is malformed."}
      - alert: FleetgateCertificateExpiring
        expr: min(fleetgate_certificate_expiry_timestamp_seconds) - time() < 14 * 86400
        for: 15m
        labels: {severity: critical}
        annotations: {summary: "A replica has no certificate, or one that expires within two weeks."}
      - alert: FleetgateCertificateRefused
        expr: max(fleetgate_certificate_refused) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "The webhook rejects the mounted certificate."}
      - alert: FleetgateRotationStalled
        expr: max(fleetgate_operator_rotation_stalled) == 1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Certificate rotation is stalled."}
      - alert: FleetgateNoLeader
        expr: sum by (job) (fleetgate_operator_leader) == 0 or absent(fleetgate_operator_quiet)
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "No operator replica is the leader."}
      - alert: FleetgateQueueBacklog
        expr: max(fleetgate_operator_queue_ready) > 100
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "The work queue of the operator has a backlog."}
      - alert: FleetgateReconcileFailing
        expr: max(fleetgate_operator_failing > 0 or fleetgate_operator_charts_failing > 0 or fleetgate_operator_configs_failing > 0 or fleetgate_operator_tenants_failing > 0)
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "Reconciles keep failing."}
      - alert: FleetgatePruneRefused
        expr: max(fleetgate_operator_prunes_refused) > 0
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "A prune is waiting for approval."}
      - alert: FleetgateDrift
        expr: sum(increase(fleetgate_operator_drift_total[15m])) > 10
        for: 30m
        labels: {severity: warning}
        annotations: {summary: "Applied objects keep drifting from their config."}
      - alert: FleetgateDeletionBlocked
        expr: max by (kind) (fleetgate_operator_deletion_blocked) > 0
        for: 1h
        labels: {severity: warning}
        annotations: {summary: "The deletion of a {{ $labels.kind }} is blocked."}
      - alert: FleetgateTenantsUnguarded
        expr: min(fleetgate_operator_tenants_guarded) == 0
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "A ValidatingAdmissionPolicy for tenants is not enforced."}
