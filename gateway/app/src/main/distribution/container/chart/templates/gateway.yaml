{{- if not (include "fencegate.isServer" .) }}
{{- $values := .Values.gateway }}
{{- $isSingle := eq (int $values.replicas) 1 }}
{{- $options := ternary "--dir, /var/lib/fencegate" "--node, hostname, --dir, /var/lib/fencegate" $isSingle }}
{{- $server := dict }}
{{- $driver := dict "metricsPort" 9465 "resources" $values.driver.resources }}
{{- if $values.pinnedCores }}
{{- /* The CPU manager pins only whole cores, in a pod whose containers all have requests equal to their limits. */}}
{{- $fixed := dict "cpu" (int $values.pinnedCores) "memory" $values.resources.limits.memory }}
{{- $server = dict "profile" "pinned" "resources" (dict "requests" $fixed "limits" $fixed) }}
{{- $fixed = dict "cpu" 1 "memory" $values.driver.resources.limits.memory }}
{{- $_ := set $driver "resources" (dict "requests" $fixed "limits" $fixed) }}
{{- end -}}
{{ include "fencegate.headlessService" (dict "root" . "name" "gateway") }}
{{- range $partition := until (int $values.partitions) }}
{{- $role := dict "root" $ "name" "gateway" "values" $values "partition" $partition }}
{{- $container := include "fencegate.container" (set (omit $role) "container" $server) }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  {{- include "fencegate.metadata" $role | nindent 2 }}
  {{- include "fencegate.requireSameShape" $role | nindent 2 }}
spec:
  {{- include "fencegate.statefulSet" $role | nindent 2 }}
  template:
    {{- include "fencegate.pod" $role | nindent 4 }}
      {{- if not $values.maintenance }}
      initContainers:
        - name: init
          args: [init, {{ $options }}]
          {{- $container | nindent 10 }}
        {{- if $isSingle }}
        # A sidecar starts before the gateway and stops after it.
        - name: driver
          restartPolicy: Always
          args: [driver, {{ $options }}]
          ports:
            - {name: driver-metrics, containerPort: 9465}
          {{- include "fencegate.probes" 9465 | nindent 10 }}
          {{- include "fencegate.container" (set (omit $role) "container" $driver) | nindent 10 }}
        {{- end }}
      {{- end }}
      containers:
        - name: gateway
          {{- if $values.maintenance }}
          {{- include "fencegate.idle" $ | nindent 10 }}
          {{- else }}
          args: [gateway, {{ $options }}]
          ports:
            - {name: metrics, containerPort: 9464}
            - {name: requests, containerPort: 13140, protocol: UDP}
            - {name: responses, containerPort: 13141, protocol: UDP}
          {{- include "fencegate.probes" 9464 | nindent 10 }}
          {{- end }}
          {{- $container | nindent 10 }}
{{- include "fencegate.disruptionBudget" $role }}
{{- end }}
{{- end }}
