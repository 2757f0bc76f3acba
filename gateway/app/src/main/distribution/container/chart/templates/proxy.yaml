{{- $values := .Values.proxy }}
{{- if $values.replicas }}
{{- $isServer := include "fencegate.isServer" . }}
{{- $role := dict "root" . "name" "proxy" "values" $values -}}
apiVersion: v1
kind: Service
metadata:
  {{- include "fencegate.metadata" $role | nindent 2 }}
  {{- with $values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ $values.service.type }}
  selector: {{- include "fencegate.selector" (dict "root" . "name" (ternary "proxy" "server" (empty $isServer))) | nindent 4 }}
  ports:
    - {name: redis, port: {{ int $values.service.port }}, targetPort: redis}
{{- if not $isServer }}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "fencegate.metadata" $role | nindent 2 }}
spec:
  replicas: {{ int $values.replicas }}
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {{- include "fencegate.selector" $role | nindent 6 }}
  template:
    {{- include "fencegate.pod" $role | nindent 4 }}
      containers:
        - name: proxy
          args: [proxy, --dir, /var/lib/fencegate]
          ports:
            - {name: metrics, containerPort: 9464}
            - {name: redis, containerPort: 7379}
          {{- include "fencegate.drain" . | nindent 10 }}
          {{- include "fencegate.probes" 9464 | nindent 10 }}
          {{- include "fencegate.container" $role | nindent 10 }}
{{- include "fencegate.disruptionBudget" $role }}
{{- end }}
{{- end }}
