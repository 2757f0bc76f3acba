# Prometheus alert rules for `fencegate stat --metrics`, scraped as the job "fencegate".
# docs/troubleshooting.md says what to do about each.
groups:
  - name: fencegate
    rules:
      - alert: FencegateGatewayDown
        expr: fencegate_gateway_up == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "A gateway or member is not running."}
      - alert: FencegateGatewayNotReady
        expr: fencegate_gateway_ready == 0 and fencegate_gateway_up == 1
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "A gateway or member runs, but is not ready."}
      - alert: FencegateDriverDown
        expr: fencegate_driver_up == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "A gateway's media driver is not running."}
      - alert: FencegateSequencerDown
        expr: fencegate_sequencer_up == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "A sequencer node is not running."}
      - alert: FencegateSequencerNotReady
        expr: fencegate_sequencer_ready == 0 and fencegate_sequencer_up == 1
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "A sequencer node runs, but is not ready."}
      - alert: FencegateProxyDown
        expr: fencegate_proxy_up == 0
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "A proxy is not running."}
      - alert: FencegateProxyNotReady
        expr: fencegate_proxy_ready == 0 and fencegate_proxy_up == 1
        for: 2m
        labels: {severity: critical}
        annotations: {summary: "A proxy runs, but cannot reach its servers."}
      - alert: FencegateExporterDown
        expr: up{job="fencegate"} == 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "The metrics of a host cannot be scraped."}
      - alert: FencegateHolderFenced
        expr: increase(fencegate_gateway_answers_total{verdict="STALE_TOKEN"}[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "A former holder tried to write and was refused."}
      - alert: FencegateBadSeal
        expr: increase(fencegate_gateway_answers_total{verdict="BAD_SEAL"}[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "A ticket had a wrong seal."}
      - alert: FencegateTableFull
        expr: increase(fencegate_gateway_answers_total{verdict="TABLE_FULL"}[5m]) > 0
        labels: {severity: warning}
        annotations: {summary: "The fence table refused a new name."}
      - alert: FencegateDiskFull
        expr: fencegate_gateway_disk_full == 1
        for: 30s
        labels: {severity: critical}
        annotations: {summary: "There is no space for the next journal segment."}
      - alert: FencegateKeptDataAboveLimit
        expr: fencegate_gateway_kept_bytes > (fencegate_gateway_retain_bytes > 0)
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "Records that retention must keep exceed journal.retain.length. See fencegate list."}
      - alert: FencegateElections
        expr: increase(fencegate_sequencer_elections_total[10m]) > 3
        labels: {severity: warning}
        annotations: {summary: "A cluster keeps changing its leader."}
