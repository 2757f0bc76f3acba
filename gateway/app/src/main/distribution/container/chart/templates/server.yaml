{{- if include "fencegate.isServer" . }}
{{- $role := dict "root" . "name" "server" "values" .Values.gateway -}}
{{ include "fencegate.headlessService" $role }}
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
      containers:
        - name: server
          {{- if .Values.gateway.maintenance }}
          {{- include "fencegate.idle" . | nindent 10 }}
          {{- else }}
          args: [server, --node, hostname, --dir, /var/lib/fencegate]
          ports:
            - {name: metrics, containerPort: 9464}
            - {name: commands, containerPort: 13110, protocol: UDP}
            - {name: requests, containerPort: 13140, protocol: UDP}
            - {name: responses, containerPort: 13141, protocol: UDP}
          {{- if .Values.proxy.replicas }}
            - {name: redis, containerPort: 7379}
          {{- include "fencegate.drain" . | nindent 10 }}
          {{- end }}
          {{- include "fencegate.probes" 9464 | nindent 10 }}
          {{- end }}
          {{- include "fencegate.container" $role | nindent 10 }}
{{- include "fencegate.disruptionBudget" $role }}
{{- end }}
