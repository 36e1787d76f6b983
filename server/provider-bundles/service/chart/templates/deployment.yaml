{{- include "bundles.check" . }}
{{- $secrets := dict "spicedb" .Values.spicedb.token.secretName "cursors" .Values.cursorKeys.secretName }}
{{- $variables := include "bundles.variables" . | fromYaml }}
{{- with $variables.Error }}{{ fail . }}{{ end }}
{{- $env := list }}
{{- with .Values.database.secretName }}
{{- $source := dict "secretKeyRef" (dict "name" . "key" $.Values.database.key) }}
{{- $env = append $env (dict "name" "COUNTERPART_DATABASE_URL" "valueFrom" $source) }}
{{- end }}
{{- range $name, $value := $variables }}
{{- if $value }}{{ $env = append $env (dict "name" $name "value" (toString $value)) }}{{ end }}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "bundles.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  {{- if include "bundles.allowsReplicas" . }}
  # Kubernetes' defaults, spelled out because Helm only removes fields that it set, and `Recreate` forbids `rollingUpdate`.
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 25%, maxUnavailable: 25% }
  {{- else }}
  # A second server would be refused while the first one runs.
  strategy: { type: Recreate }
  {{- end }}
  selector:
    matchLabels:
      {{- include "bundles.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "bundles.selector" . | nindent 8 }}
      annotations:
        # The server reads authorities and relationships at its start, so new ones need new pods.
        checksum/files: {{ include (print .Template.BasePath "/configmap.yaml") . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # Kubernetes would add variables such as COUNTERPART_SERVER_PORT, which look like settings.
      enableServiceLinks: false
      # The pause below, and 30 seconds for running requests.
      terminationGracePeriodSeconds: 45
      securityContext: {{ toJson .Values.podSecurityContext }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity: {{ toJson .Values.affinity }}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "bundles.selector" . | nindent 14 }}
      containers:
        - image: {{ required "set image to the image that you have built from the service's Containerfile" .Values.image | quote }}
          imagePullPolicy: {{ .Values.imagePullPolicy }}
          args: ["serve"]
          {{- include "bundles.nameAndEnv" (dict "context" . "name" "server" "before" $env) | nindent 10 }}
          ports:
            - { name: http, containerPort: 8080 }
          # A start can take minutes if it migrates a large database or copies its relationships to SpiceDB.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            failureThreshold: 900
          # A restart does not help while an engine is down, so this probe depends on none.
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          # All replicas fail this probe while the database is down. They stay in the Service for a minute, to outlast a restart.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 12
          # Requests keep arriving until all proxies have learnt that the pod ends.
          lifecycle:
            preStop:
              exec: { command: ["sleep", "5"] }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          resources: {{ toJson .Values.resources }}
          # No mount has a `subPath`, because Kubernetes would not update it.
          volumeMounts:
            - { name: files, mountPath: /etc/counterpart, readOnly: true }
            {{- if .Values.database.volumeClaim }}
            - { name: data, mountPath: /var/lib/counterpart }
            {{- end }}
            {{- range $name, $secret := $secrets }}
            {{- if $secret }}
            - { name: {{ $name }}, mountPath: /var/run/secrets/counterpart/{{ $name }}, readOnly: true }
            {{- end }}
            {{- end }}
            {{- with .Values.extraVolumeMounts }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
      volumes:
        - name: files
          configMap: { name: {{ include "bundles.fullname" . | quote }} }
        {{- with .Values.database.volumeClaim }}
        - name: data
          persistentVolumeClaim: { claimName: {{ quote . }} }
        {{- end }}
        {{- range $name, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $name }}
          secret: { secretName: {{ $secret | quote }} }
        {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
