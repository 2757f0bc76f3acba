{{- /* Replaces the members' pods after an upgrade. See files/update-pods.sh. */}}
{{- $sets := list }}
{{- $pods := list }}
{{- $roles := list (dict "root" . "name" "sequencer" "values" .Values.sequencer) }}
{{- range $partition := until (int .Values.gateway.partitions) }}
{{- $roles = append $roles (dict "root" $ "name" "gateway" "values" $.Values.gateway "partition" $partition) }}
{{- end }}
{{- if include "fencegate.isServer" . }}
{{- $roles = list (dict "root" . "name" "server" "values" .Values.gateway) }}
{{- end }}
{{- range $role := $roles }}
{{- if and (gt (int $role.values.replicas) 1) (not $role.values.maintenance) }}
{{- $sets = append $sets (include "fencegate.name" $role) }}
{{- range $i := until (int $role.values.replicas) }}
{{- $pods = append $pods (printf "%s-%d" (include "fencegate.name" $role) $i) }}
{{- end }}
{{- end }}
{{- end }}

{{- if $sets }}
{{- /* It runs where the sequencer may run. */}}
{{- $role := dict "root" . "name" "updater" "values" (first $roles).values }}
{{- $name := include "fencegate.name" $role -}}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "fencegate.metadata" $role | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- include "fencegate.metadata" $role | nindent 2 }}
rules:
  - {apiGroups: [apps], resources: [statefulsets], verbs: [get], resourceNames: {{ toJson $sets }}}
  - {apiGroups: [""], resources: [pods], verbs: [get], resourceNames: {{ toJson $pods }}}
  - {apiGroups: [""], resources: [pods/eviction], verbs: [create], resourceNames: {{ toJson $pods }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- include "fencegate.metadata" $role | nindent 2 }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ $name }}}
subjects:
  - {kind: ServiceAccount, name: {{ $name }}, namespace: {{ .Release.Namespace | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "fencegate.metadata" $role | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  # It is ready only once all pods are replaced, and a member may be down for long.
  progressDeadlineSeconds: 86400
  selector:
    matchLabels: {{- include "fencegate.selector" $role | nindent 6 }}
  template:
    metadata:
      labels: {{- include "fencegate.selector" $role | nindent 8 }}
    spec:
      serviceAccountName: {{ $name }}
      enableServiceLinks: false
      {{- include "fencegate.podSettings" $role | nindent 6 }}
      volumes:
        - name: tmp
          emptyDir: {}
      containers:
        - name: updater
          image: {{ include "fencegate.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          workingDir: /tmp
          command:
            - sh
            - -c
            {{- /* Kubernetes expands $(NAME), and reads $$ as $. */}}
            - {{ .Files.Get "files/update-pods.sh" | replace "$" "$$" | toYaml | indent 12 | trim }}
            - update-pods
          args: {{ concat (list "/var/run/secrets/kubernetes.io/serviceaccount" "/tmp" (include "fencegate.valuesDigest" .)) $sets | toJson }}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
            {{- /* After a resize, it runs `fencegate status`. */}}
            limits: {memory: {{ if include "fencegate.isServer" . }}256Mi{{ else }}64Mi{{ end }}}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          # `helm upgrade --wait` waits for this.
          readinessProbe:
            exec: {command: [cat, /tmp/updated]}
            periodSeconds: 2
            timeoutSeconds: 5
          # A request has no timeout of its own.
          livenessProbe:
            exec: {command: [rm, /tmp/alive]}
            periodSeconds: 30
            timeoutSeconds: 5
            failureThreshold: 4
{{- end }}
