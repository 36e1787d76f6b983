# The CatalogEntry is an object of kcp, not of this cluster, so `init` creates it from this file.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "quickstart.provider.metadata" . | nindent 2 }}
data:
  manifest.yaml: |
    {{- include "quickstart.provider.entry" . | nindent 4 }}
  hub-ca.pem: {{ .Values.hub.authority | quote }}
