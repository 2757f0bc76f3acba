# promtool test rules fencegate.test.yml
rule_files: [fencegate.rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_up', values: 0x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateGatewayDown",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_ready', values: 0x30}
      - {series: 'fencegate_gateway_up', values: 1x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateGatewayNotReady",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_driver_up', values: 0x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateDriverDown",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_sequencer_up', values: 0x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateSequencerDown",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_sequencer_ready', values: 0x30}
      - {series: 'fencegate_sequencer_up', values: 1x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateSequencerNotReady",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_proxy_up', values: 0x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateProxyDown",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_proxy_ready', values: 0x30}
      - {series: 'fencegate_proxy_up', values: 1x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateProxyNotReady",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'up{job="fencegate"}', values: 0x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateExporterDown",alertstate="firing",job="fencegate",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_answers_total{verdict="STALE_TOKEN"}', values: 0x8 1x20}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateHolderFenced",alertstate="firing",verdict="STALE_TOKEN",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_answers_total{verdict="BAD_SEAL"}', values: 0x8 1x20}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateBadSeal",alertstate="firing",verdict="BAD_SEAL",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_answers_total{verdict="TABLE_FULL"}', values: 0x8 1x20}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateTableFull",alertstate="firing",verdict="TABLE_FULL",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_disk_full', values: 1x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateDiskFull",alertstate="firing",severity="critical"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_gateway_kept_bytes{instance="above"}', values: 5000000x30}
      - {series: 'fencegate_gateway_retain_bytes{instance="above"}', values: 4194304x30}
      - {series: 'fencegate_gateway_kept_bytes{instance="below"}', values: 4000000x30}
      - {series: 'fencegate_gateway_retain_bytes{instance="below"}', values: 4194304x30}
      - {series: 'fencegate_gateway_kept_bytes{instance="unlimited"}', values: 5000000x30}
      - {series: 'fencegate_gateway_retain_bytes{instance="unlimited"}', values: 0x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateKeptDataAboveLimit",alertstate="firing",instance="above",severity="warning"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'fencegate_sequencer_elections_total', values: 0+1x30}
    promql_expr_test:
      - expr: ALERTS{alertstate="firing"}
        eval_time: 10m
        exp_samples:
          - {labels: 'ALERTS{alertname="FencegateElections",alertstate="firing",severity="warning"}', value: 1}
  - name: a healthy system raises no alert
    interval: 1m
    input_series:
      - {series: 'fencegate_gateway_up', values: 1x30}
      - {series: 'fencegate_gateway_ready', values: 1x30}
      - {series: 'fencegate_driver_up', values: 1x30}
      - {series: 'fencegate_sequencer_up', values: 1x30}
      - {series: 'fencegate_sequencer_ready', values: 1x30}
      - {series: 'fencegate_proxy_up', values: 1x30}
      - {series: 'fencegate_proxy_ready', values: 1x30}
      - {series: 'up{job="fencegate"}', values: 1x30}
      - {series: 'fencegate_gateway_disk_full', values: 0x30}
      - {series: 'fencegate_sequencer_elections_total', values: 1x30}
      - {series: 'fencegate_gateway_answers_total{verdict="STALE_TOKEN"}', values: 4x30}
      - {series: 'fencegate_gateway_answers_total{verdict="ACCEPTED"}', values: 0+9x30}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 10m, exp_samples: []}
