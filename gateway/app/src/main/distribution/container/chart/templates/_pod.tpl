{{/* The Secrets that a role mounts under /etc/fencegate, separated by spaces. */}}
{{- define "fencegate.secrets" -}}
{{- if eq .name "proxy" }}seal{{ if .values.tls.enabled }} tls{{ end }}
{{- else }}seal{{ if .root.Values.logins.enabled }} credentials logins{{ end }}
{{- if and (eq .name "server") .root.Values.proxy.replicas .root.Values.proxy.tls.enabled }} tls{{ end }}
{{- end }}
{{- end }}

{{/* The user, pull secrets and nodes of a pod. Takes a role. */}}
{{- define "fencegate.podSettings" -}}
securityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
  # With OnRootMismatch, a new runAsUser could not write to the files of the previous one.
  fsGroupChangePolicy: Always
  {{- range $name, $id := .root.Values.podSecurityContext }}
  {{- if not (kindIs "invalid" $id) }}
  {{ $name }}: {{ int64 $id }}
  {{- end }}
  {{- end }}
{{- with .root.Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- range $name, $value := pick .values "nodeSelector" "tolerations" "priorityClassName" }}
{{- if $value }}
{{- toYaml (dict $name $value) | nindent 0 }}
{{- end }}
{{- end }}
{{- end }}

{{/* A pod template up to its containers. Takes a role. */}}
{{- define "fencegate.pod" -}}
{{- $values := .root.Values -}}
metadata:
  labels:
    {{- $labels := include "fencegate.selector" . | fromYaml }}
    {{- toYaml (merge $labels .values.podLabels) | nindent 4 }}
  annotations:
    {{- toYaml (merge (dict "kubectl.kubernetes.io/default-container" .name) .values.podAnnotations) | nindent 4 }}
spec:
  automountServiceAccountToken: false
  # Service links would add variables that start with FENCEGATE_.
  enableServiceLinks: false
  terminationGracePeriodSeconds: 180
  {{- include "fencegate.podSettings" . | nindent 2 }}
  {{- if ne $values.antiAffinity "none" }}
  {{- $term := dict "topologyKey" $values.topologyKey "labelSelector" (dict "matchLabels" (include "fencegate.selector" . | fromYaml)) }}
  affinity:
    podAntiAffinity:
      {{- /* A rolling update adds a proxy before it removes one, which needs no spare node this way. */}}
      {{- if and (eq $values.antiAffinity "required") (ne .name "proxy") }}
      requiredDuringSchedulingIgnoredDuringExecution: {{- toYaml (list $term) | nindent 8 }}
      {{- else }}
      preferredDuringSchedulingIgnoredDuringExecution: {{- toYaml (list (dict "weight" 100 "podAffinityTerm" $term)) | nindent 8 }}
      {{- end }}
  {{- end }}
  volumes:
    - name: shm
      emptyDir: {medium: Memory, sizeLimit: {{ .values.sharedMemory | quote }}}
    - name: tmp
      emptyDir: {}
    {{- if eq .name "proxy" }}
    - name: data
      emptyDir: {}
    {{- end }}
    {{- range include "fencegate.secrets" . | splitList " " | compact }}
    - name: {{ . }}
      secret:
        secretName: {{ get $values.secrets . | default (printf "%s-%s" $.root.Release.Name .) | quote }}
        # 0440. The files belong to root and to fsGroup, and servers refuse one that others can read.
        defaultMode: 288
        {{- if eq . "logins" }}
        items:
          - {key: {{ printf "%s.login" $values.logins.operator | quote }}, path: operator.login}
        {{- end }}
    {{- end }}
    {{- with .values.extraVolumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/* What all containers have. Takes a role, whose optional "container" overrides resources, profile and metricsPort. */}}
{{- define "fencegate.container" -}}
image: {{ include "fencegate.image" .root | quote }}
imagePullPolicy: {{ .root.Values.image.pullPolicy }}
{{ include "fencegate.env" . }}
resources: {{- toYaml ((.container).resources | default .values.resources) | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
terminationMessagePolicy: FallbackToLogsOnError
volumeMounts:
  - {name: data, mountPath: /var/lib/fencegate}
  - {name: shm, mountPath: /dev/shm}
  - {name: tmp, mountPath: /tmp}
  {{- range include "fencegate.secrets" . | splitList " " | compact }}
  - {name: {{ . }}, mountPath: /etc/fencegate/{{ . }}, readOnly: true}
  {{- end }}
  {{- with .values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* Takes the port. Only readiness depends on other pods, so a lost majority restarts nothing. */}}
{{- define "fencegate.probes" -}}
startupProbe:
  httpGet: {path: /health/live, port: {{ . }}}
  periodSeconds: 2
  timeoutSeconds: 5
  # The port opens before a recovery or a copy begins.
  failureThreshold: 150
livenessProbe:
  httpGet: {path: /health/live, port: {{ . }}}
  periodSeconds: 10
  timeoutSeconds: 5
  failureThreshold: 6
readinessProbe:
  httpGet: {path: /health/ready, port: {{ . }}}
  periodSeconds: 2
  timeoutSeconds: 5
  failureThreshold: 3
{{- end }}

{{- define "fencegate.drain" -}}
lifecycle:
  # New connections arrive until every node has removed this pod from the proxy's Service.
  preStop:
    exec: {command: [sleep, "5"]}
{{- end }}

{{/* The command of a pod in maintenance. Process 1 ignores a signal for which it has no handler. */}}
{{- define "fencegate.idle" -}}
command: [sh, -c, "trap 'exit 0' TERM; sleep infinity & wait"]
# Never ready, so that the disruption budget counts it as down.
readinessProbe:
  httpGet: {path: /health/ready, port: 9464}
{{- end }}
