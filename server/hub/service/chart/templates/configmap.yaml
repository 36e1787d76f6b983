apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "hub.metadata" . | nindent 2 }}
data:
  issuer-ca.pem: {{ .Values.issuer.authority | quote }}
  provider-ca.pem: {{ .Values.providers.authority | quote }}
  public-ca.pem: {{ .Values.publicAuthority | default "" | quote }}
  jwks.json: {{ .Values.issuer.keys | quote }}
