apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "provider.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "provider.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "provider.selector" . | nindent 8 }}
      annotations:
        # A changed entry needs a new pod, which runs `init` again.
        checksum/files: {{ include (print .Template.BasePath "/configmap.yaml") . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # Kubernetes would add variables such as KEDGE_HUB_PORT, which look like settings.
      enableServiceLinks: false
      securityContext: {{ toJson .Values.podSecurityContext }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity: {{ toJson .Values.affinity }}
      initContainers:
        - name: init
          args: ["init"]
          {{- include "provider.container" . | nindent 10 }}
            - { name: KEDGE_SCHEMAS_DIR, value: /etc/kedge/schemas }
            {{- with .Values.bindGroups }}
            - { name: KEDGE_BIND_GROUPS, value: {{ join "," . | quote }} }
            {{- end }}
      containers:
        - name: provider
          args: ["serve"]
          {{- include "provider.container" . | nindent 10 }}
            - { name: KEDGE_LISTEN_ADDRESS, value: "0.0.0.0" }
            - { name: PORT, value: "8081" }
            - { name: KEDGE_HUB_URL, value: {{ .Values.hub.url | quote }} }
            {{- if .Values.hub.authority }}
            - { name: KEDGE_HUB_CA_FILE, value: /etc/kedge/chart/hub-ca.pem }
            {{- end }}
            {{- if .Values.hub.insecure }}
            - { name: KEDGE_HUB_INSECURE, value: "true" }
            {{- end }}
            {{- if .Values.hub.token.secretName }}
            - name: KEDGE_HUB_TOKEN
              valueFrom:
                secretKeyRef: { name: {{ .Values.hub.token.secretName | quote }}, key: {{ .Values.hub.token.key | quote }} }
            {{- end }}
          ports:
            - { name: http, containerPort: 8081 }
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          # `/readyz` fails while kcp is down, but the page works without it.
          readinessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
      volumes:
        # It is not optional, so the pod starts only after the hub has provisioned the provider.
        - name: kubeconfig
          secret:
            secretName: {{ .Values.kubeconfig.secretName | default (print (include "provider.name" .) "-kubeconfig") | quote }}
            items:
              - { key: {{ .Values.kubeconfig.key | quote }}, path: kedge-provider-kubeconfig }
        - name: files
          configMap: { name: {{ .Release.Name | quote }} }
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
