{{- /* A policy up to the rules that differ between roles. */}}
{{- define "fencegate.networkPolicy" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "fencegate.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "fencegate.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    {{- with .root.Values.networkPolicy.monitoring }}
    - from: {{- toYaml . | nindent 8 }}
      ports: [{port: 9464}, {port: 9465}]
    {{- end }}
    # The sequencer responds to a port that its client chose.
    - from:
        - podSelector:
            matchLabels: {{- include "fencegate.selector" (dict "root" .root "name" (ternary "server" "sequencer" (eq .name "server"))) | nindent 14 }}
      ports: [{protocol: UDP}]
{{- end }}

{{- if .Values.networkPolicy.enabled }}
{{- $release := dict "podSelector" (dict "matchLabels" (include "fencegate.selector" (dict "root" .) | fromYaml)) }}
{{- $clients := prepend .Values.networkPolicy.clients $release }}
{{- if include "fencegate.isServer" . }}
{{- $role := dict "root" . "name" "server" }}
{{- include "fencegate.networkPolicy" $role }}
    - from: {{- toYaml $clients | nindent 8 }}
      ports:
        - {protocol: UDP, port: 13110}
        - {protocol: TCP, port: 13110}
        - {protocol: UDP, port: 13140}
        - {protocol: TCP, port: 13140}
        - {protocol: UDP, port: 13141}
    - from:
        - podSelector:
            matchLabels: {{- include "fencegate.selector" $role | nindent 14 }}
      ports: [{protocol: TCP, port: 13112}, {protocol: TCP, port: 13145}]
    {{- if .Values.proxy.replicas }}
    - ports: [{port: 7379}]
    {{- end }}
{{- else }}
{{- include "fencegate.networkPolicy" (dict "root" . "name" "sequencer") }}
    - from: {{- toYaml $clients | nindent 8 }}
      ports: [{protocol: UDP, port: 13110}, {protocol: TCP, port: 13110}]
    - from:
        - podSelector:
            matchLabels: {{- include "fencegate.selector" (dict "root" . "name" "sequencer") | nindent 14 }}
      ports: [{protocol: TCP, port: 13112}]
{{- range $partition := until (int .Values.gateway.partitions) }}
{{- $role := dict "root" $ "name" "gateway" "partition" $partition }}
{{- include "fencegate.networkPolicy" $role }}
    - from: {{- toYaml $clients | nindent 8 }}
      ports: [{protocol: UDP, port: 13140}, {protocol: TCP, port: 13140}, {protocol: UDP, port: 13141}]
    - from:
        - podSelector:
            matchLabels: {{- include "fencegate.selector" $role | nindent 14 }}
      ports: [{protocol: UDP}, {protocol: TCP, port: 13145}]
{{- end }}
{{- if .Values.proxy.replicas }}
{{- include "fencegate.networkPolicy" (dict "root" . "name" "proxy") }}
    - from:
        - podSelector:
            matchLabels: {{- include "fencegate.selector" (dict "root" . "name" "gateway") | nindent 14 }}
      ports: [{protocol: UDP}]
    - ports: [{port: 7379}]
{{- end }}
{{- end }}
{{- end }}
