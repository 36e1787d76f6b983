{{- $common := include "quickstart.provider.commonVariables" . | fromYamlArray }}
{{- $init := include "quickstart.provider.initVariables" . | fromYamlArray }}
{{- $serve := include "quickstart.provider.serveVariables" . | fromYamlArray -}}
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- include "quickstart.provider.metadata" . | nindent 2 }}
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "quickstart.provider.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "quickstart.provider.selector" . | nindent 8 }}
      annotations:
        # Replaces the pod when the catalog entry changes, so that `init` runs again.
        checksum/files: {{ include (print .Template.BasePath "/configmap.yaml") . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      automountServiceAccountToken: false
      # Service links inject variables like KEDGE_HUB_PORT, which could be mistaken for settings.
      enableServiceLinks: false
      # Covers the preStop delay plus 30 seconds to drain in-flight requests.
      terminationGracePeriodSeconds: 45
      securityContext: {{ toJson .Values.podSecurityContext }}
      imagePullSecrets: {{ toJson .Values.imagePullSecrets }}
      nodeSelector: {{ toJson .Values.nodeSelector }}
      tolerations: {{ toJson .Values.tolerations }}
      affinity: {{ toJson .Values.affinity }}
      initContainers:
        - args: ["init"]
          {{- include "quickstart.provider.nameAndEnv" (dict "context" . "name" "init" "before" $common "after" $init) | nindent 10 }}
          {{- include "quickstart.provider.container" . | nindent 10 }}
      containers:
        - args: ["serve"]
          {{- include "quickstart.provider.nameAndEnv" (dict "context" . "name" "provider" "before" $common "after" $serve) | nindent 10 }}
          {{- include "quickstart.provider.container" . | nindent 10 }}
          ports:
            - { name: http, containerPort: 8081 }
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            timeoutSeconds: 5
            failureThreshold: 6
          # Avoid `/readyz` here. It fails while kcp is down, even though the UI can still be
          # served.
          readinessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 5
          # Requests keep arriving until every proxy has learned that the pod is terminating.
          lifecycle:
            preStop:
              exec: { command: ["sleep", "5"] }
      volumes:
        # This Secret is required, so the pod waits until the hub has provisioned the provider.
        - name: kubeconfig
          secret:
            secretName: {{ .Values.kubeconfig.secretName | default (print (include "quickstart.provider.name" .) "-kubeconfig") | quote }}
            items:
              - { key: {{ .Values.kubeconfig.key | quote }}, path: kedge-provider-kubeconfig }
        - name: files
          configMap: { name: {{ include "quickstart.provider.fullname" . | quote }} }
        {{- with .Values.extraVolumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
