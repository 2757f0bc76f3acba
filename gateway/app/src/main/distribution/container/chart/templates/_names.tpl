{{/*
Most templates take a "role": a dict with root (the chart's context), name (sequencer, gateway, proxy or server), values
(that role's values), and for one gateway its partition.
*/}}

{{/* Not empty in the mode "server". Takes the chart's context. An upgrade with --reuse-values may have no mode. */}}
{{- define "fencegate.isServer" -}}
{{- if eq (toString .Values.mode) "server" }}true{{ end }}
{{- end }}

{{/* The name of a role's workload. */}}
{{- define "fencegate.name" -}}
{{ .root.Release.Name }}-{{ .name }}{{ if hasKey . "partition" }}-{{ .partition }}{{ end }}
{{- end }}

{{- define "fencegate.selector" -}}
app.kubernetes.io/name: fencegate
app.kubernetes.io/instance: {{ .root.Release.Name | quote }}
{{- with .name }}
app.kubernetes.io/component: {{ . }}
{{- end }}
{{- if hasKey . "partition" }}
fencegate.io/partition: {{ .partition | quote }}
{{- end }}
{{- end }}

{{- define "fencegate.metadata" -}}
name: {{ include "fencegate.name" . }}
namespace: {{ .root.Release.Namespace | quote }}
labels:
  {{- include "fencegate.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .root.Release.Service }}
  helm.sh/chart: {{ .root.Chart.Name }}-{{ .root.Chart.Version }}
{{- end }}

{{- define "fencegate.image" -}}
{{- with .Values.image }}
{{- if .digest }}{{ .repository }}@{{ .digest }}{{ else }}{{ .repository }}:{{ .tag | default $.Chart.AppVersion }}{{ end }}
{{- end }}
{{- end }}

{{/* The DNS names of a StatefulSet's pods, separated by spaces. */}}
{{- define "fencegate.hosts" -}}
{{- range $i := until (int .values.replicas) }}
{{- if $i }} {{ end }}
{{- include "fencegate.name" $ }}-{{ $i }}.{{ $.root.Release.Name }}-{{ $.name }}.{{ $.root.Release.Namespace }}.svc.{{ $.root.Values.clusterDomain }}
{{- end }}
{{- end }}

{{/* The value of client.sequencer.endpoints. */}}
{{- define "fencegate.sequencerEndpoints" -}}
{{- range $i, $host := splitList " " (include "fencegate.hosts" (dict "root" . "name" "sequencer" "values" .Values.sequencer)) }}
{{- if $i }},{{ end }}{{ $i }}={{ $host }}:13110
{{- end }}
{{- end }}

{{/* The value of client.gateway.channel. */}}
{{- define "fencegate.gatewayChannel" -}}
{{- range $partition := until (int .Values.gateway.partitions) }}
{{- if $partition }};{{ end }}
{{- range $i, $host := splitList " " (include "fencegate.hosts" (dict "root" $ "name" "gateway" "values" $.Values.gateway "partition" $partition)) }}
{{- if $i }},{{ end }}aeron:udp?endpoint={{ $host }}:13140|control={{ $host }}:13141
{{- end }}
{{- end }}
{{- end }}

{{/* bindAddress as the host of HOST:PORT. */}}
{{- define "fencegate.listenHost" -}}
{{- if contains ":" .Values.bindAddress }}[{{ .Values.bindAddress }}]{{ else }}{{ .Values.bindAddress }}{{ end }}
{{- end }}
