{{- if not (include "fencegate.isServer" .) }}
{{- $role := dict "root" . "name" "sequencer" "values" .Values.sequencer -}}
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
        - name: sequencer
          {{- if .Values.sequencer.maintenance }}
          {{- include "fencegate.idle" . | nindent 10 }}
          {{- else }}
          args: [sequencer, --node, hostname, --dir, /var/lib/fencegate]
          ports:
            - {name: metrics, containerPort: 9464}
            - {name: commands, containerPort: 13110, protocol: UDP}
          {{- include "fencegate.probes" 9464 | nindent 10 }}
          {{- end }}
          {{- include "fencegate.container" $role | nindent 10 }}
{{- include "fencegate.disruptionBudget" $role }}
{{- end }}
