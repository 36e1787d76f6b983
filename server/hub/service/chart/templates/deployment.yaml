{{- $kcp := required "set kubeconfig.secretName to a Secret with the kubeconfig of an administrator of kcp" .Values.kubeconfig.secretName }}
{{- $secrets := dict "kcp" $kcp "client" .Values.issuer.clientSecret.secretName "pods" .Values.providers.cluster.secretName }}
{{- $variables := include "hub.variables" . | fromYaml }}
{{- with $variables.Error }}{{ fail . }}{{ end }}
{{- $env := list }}
{{- range $name, $value := $variables }}
{{- if $value }}{{ $env = append $env (dict "name" $name "value" (toString $value)) }}{{ end }}
{{- end -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "hub.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "hub.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "hub.selector" . | nindent 8 }}
      annotations:
        # The hub reads authorities at its start, so new ones need new pods.
        checksum/files: {{ include (print .Template.BasePath "/configmap.yaml") . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "hub.fullname" . | quote }}
      automountServiceAccountToken: {{ include "hub.usesAccount" . | default "false" }}
      # Kubernetes would add variables such as COUNTERPART_HUB_PORT, which look like settings.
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
              {{- include "hub.selector" . | nindent 14 }}
      containers:
        - image: {{ required "set image to the image that you have built from the hub's Containerfile" .Values.image | quote }}
          imagePullPolicy: {{ .Values.imagePullPolicy }}
          args: ["serve"]
          {{- include "hub.nameAndEnv" (dict "context" . "name" "hub" "before" $env) | nindent 10 }}
          ports:
            - { name: http, containerPort: 8080 }
          # A restart does not help while kcp is down, so this probe does not depend on kcp.
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          # All replicas fail this probe while kcp is down. They stay in the Service for a minute, to outlast a restart.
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
          configMap: { name: {{ include "hub.fullname" . | quote }} }
        {{- range $name, $secret := $secrets }}
        {{- if $secret }}
        - name: {{ $name }}
          secret: { secretName: {{ $secret | quote }} }
        {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
