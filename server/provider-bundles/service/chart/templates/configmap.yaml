apiVersion: v1
kind: ConfigMap
metadata:
  {{- include "bundles.metadata" . | nindent 2 }}
data:
  database-ca.pem: {{ .Values.database.authority | quote }}
  issuer-ca.pem: {{ .Values.issuer.authority | quote }}
  spicedb-ca.pem: {{ .Values.spicedb.authority | quote }}
  jwks.json: {{ .Values.issuer.keys | quote }}
  relationships.yaml: {{ printf "relationships: |-\n%s\n" (join "\n" .Values.relationships | indent 2) | quote }}
