{{/* The settings that the chart derives from its other values, as YAML. Takes a role. */}}
{{- define "fencegate.derivedSettings" -}}
{{- $values := .root.Values }}
{{- $listen := include "fencegate.listenHost" .root }}
metrics.listen: "{{ $listen }}:{{ (.container).metricsPort | default 9464 }}"
{{- if ne .name "server" }}
client.sequencer.endpoints: {{ include "fencegate.sequencerEndpoints" .root | quote }}
client.gateway.channel: {{ include "fencegate.gatewayChannel" .root | quote }}
{{- end }}
{{- if or (eq .name "proxy") (and (eq .name "server") $values.proxy.replicas) }}
proxy.listen: "{{ $listen }}:7379"
proxy.login.required: {{ $values.logins.enabled }}
proxy.insecure: {{ $values.proxy.insecure }}
{{- if $values.proxy.tls.enabled }}
proxy.tls.certificate: /etc/fencegate/tls/tls.crt
proxy.tls.key: /etc/fencegate/tls/tls.key
{{- if $values.proxy.tls.clientCertificates }}
proxy.tls.client.ca: /etc/fencegate/tls/ca.crt
{{- end }}
{{- end }}
{{- end }}
seal.key.file: /etc/fencegate/seal/seal.key
{{- if ne .name "proxy" }}
{{- $hosts := splitList " " (include "fencegate.hosts" .) }}
bind.address: {{ $values.bindAddress | quote }}
{{- if not $values.logins.enabled }}
server.insecure: true
{{- else }}
client.credentials.file: /etc/fencegate/logins/operator.login
{{- if ne .name "gateway" }}
sequencer.credentials.file: /etc/fencegate/credentials/credentials
sequencer.operator: {{ $values.logins.operator | quote }}
{{- end }}
{{- if ne .name "sequencer" }}
gateway.credentials.file: /etc/fencegate/credentials/credentials
{{- end }}
{{- end }}
{{- if eq .name "server" }}
cluster.members: {{ join "," $hosts }}
journal.durability: replicated
{{- else if eq .name "sequencer" }}
sequencer.members: {{ join ":13110," $hosts }}:13110
{{- else }}
gateway.partition: {{ .partition }}/{{ int .values.partitions }}
{{- if eq (len $hosts) 1 }}
gateway.udp.requests: {{ first $hosts }}:13140
gateway.udp.answers: {{ first $hosts }}:13141
{{- else }}
gateway.members: {{ join ":13140," $hosts }}:13140
journal.durability: replicated
{{- end }}
{{- end }}
{{- end }}
{{- end }}

{{/* Copies the map "from" into the dict "into", as text. Nested maps, which --set makes of dotted names, are flattened. */}}
{{- define "fencegate.flatten" -}}
{{- range $name, $value := .from }}
{{- $path := print $.prefix $name }}
{{- if kindIs "map" $value }}
{{- include "fencegate.flatten" (dict "from" $value "into" $.into "prefix" (print $path ".")) }}
{{- else if kindIs "slice" $value }}
{{- $_ := set $.into $path (join "," $value) }}
{{- else if kindIs "string" $value }}
{{- /* An empty variable would count as unset. */}}
{{- $_ := set $.into $path ($value | default "\"\"") }}
{{- else if not (kindIs "invalid" $value) }}
{{- $_ := set $.into $path (toJson $value) }}
{{- end }}
{{- end }}
{{- end }}

{{/* A container's environment. Takes what fencegate.container takes. */}}
{{- define "fencegate.env" -}}
{{- $settings := dict }}
{{- include "fencegate.flatten" (dict "from" .root.Values.settings "into" $settings "prefix" "") }}
{{- if eq .name "server" }}
{{- include "fencegate.flatten" (dict "from" .root.Values.sequencer.settings "into" $settings "prefix" "") }}
{{- include "fencegate.flatten" (dict "from" .root.Values.proxy.settings "into" $settings "prefix" "") }}
{{- end }}
{{- include "fencegate.flatten" (dict "from" .values.settings "into" $settings "prefix" "") }}
{{- $derived := include "fencegate.derivedSettings" . | fromYaml }}
{{- range $name, $_ := $settings }}
{{- if not (regexMatch "^[a-z][a-z0-9_]*(\\.[a-z0-9_]+)+$" $name) }}
{{- fail (printf "settings has %q, which is not a setting's name; write it like journal.retain.length" $name) }}
{{- end }}
{{- if or (hasKey $derived $name) (has $name (list "journal.directory" "memory.directory" "gateway.members" "threads.cores")) }}
{{- fail (printf "settings has %s, which the chart decides for the %s; remove it" $name $.name) }}
{{- end }}
{{- end }}
{{- if eq .name "gateway" }}
{{- if and (eq (int .values.replicas) 1) (eq (get $settings "journal.durability" | lower) "replicated") }}
{{- fail "journal.durability=replicated needs gateway.replicas=3 or 5" }}
{{- end }}
{{- /* A node can lose power, and every new pod has a new /dev/shm. */}}
{{- $settings = mergeOverwrite (dict "journal.durability" "disk") $settings }}
{{- end }}
{{- include "fencegate.flatten" (dict "from" $derived "into" $settings "prefix" "") }}
{{- with (.container).profile }}{{ $_ := set $settings "profile" . }}{{ end }}
{{- with .values.jvmArgs }}{{ $_ := set $settings "jvm.args" . }}{{ end -}}
env:
{{- range $name, $value := $settings }}
  - name: FENCEGATE_{{ $name | upper | replace "." "_" }}
    {{- /* Kubernetes expands $(NAME), and reads $$ as $. */}}
    value: {{ $value | replace "$" "$$" | quote }}
{{- end }}
{{- end }}
