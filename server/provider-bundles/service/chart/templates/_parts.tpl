{{/* The name of every object in the chart. */}}
{{- define "bundles.fullname" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- define "bundles.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "bundles.metadata" -}}
name: {{ include "bundles.fullname" . | quote }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "bundles.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Not empty if several servers can run at the same time. */}}
{{- define "bundles.allowsReplicas" -}}
{{- if and .Values.database.secretName .Values.spicedb.url }}true{{ end }}
{{- end }}

{{/* Refuses values with which the pods would not start. */}}
{{- define "bundles.check" -}}
{{- if eq (empty .Values.database.secretName) (empty .Values.database.volumeClaim) }}
{{- fail "set either database.secretName to a Secret with the URL of PostgreSQL, or database.volumeClaim for SQLite" }}
{{- end }}
{{- if and (gt (int .Values.replicas) 1) (not (include "bundles.allowsReplicas" .)) }}
{{- fail "several replicas need PostgreSQL and SpiceDB: set database.secretName and spicedb.url" }}
{{- end }}
{{- if ne (empty .Values.spicedb.url) (empty .Values.spicedb.token.secretName) }}
{{- fail "set both spicedb.url and spicedb.token.secretName, or neither" }}
{{- end }}
{{- if not (or .Values.issuer.keys (hasPrefix "https://" .Values.issuer.url)) }}
{{- fail "set issuer.url to the https:// URL of the OpenID Connect issuer of your callers" }}
{{- end }}
{{- end }}

{{/* The variables of the container that are no secrets, as a map. Empty ones are not set. */}}
{{- define "bundles.variables" -}}
{{- $issuer := .Values.issuer }}
{{- $spicedb := .Values.spicedb }}
COUNTERPART_LISTEN: 0.0.0.0:8080
{{- with .Values.idleTimeout }}
COUNTERPART_IDLE_TIMEOUT: {{ quote . }}
{{- end }}
{{- with .Values.headerBytes }}
COUNTERPART_HEADER_BYTES: {{ int . | quote }}
{{- end }}
COUNTERPART_LOG: {{ .Values.log | quote }}
COUNTERPART_OUTBOX_INTERVAL: {{ .Values.outboxInterval | quote }}
COUNTERPART_PROBLEM_TYPE_BASE: {{ .Values.problemTypeBase | quote }}
COUNTERPART_PROVIDER_BUNDLES: {{ ternary "on" "off" .Values.apiEnabled | quote }}
OTEL_EXPORTER_OTLP_ENDPOINT: {{ .Values.tracesUrl | quote }}
{{- if .Values.relationships }}
COUNTERPART_RELATIONSHIPS_FILE: /etc/counterpart/relationships.yaml
{{- end }}
{{- if .Values.cursorKeys.secretName }}
COUNTERPART_CURSOR_KEYS_FILE: /var/run/secrets/counterpart/cursors/{{ .Values.cursorKeys.key }}
{{- end }}

{{- if .Values.database.volumeClaim }}
COUNTERPART_DATABASE_URL: sqlite:///var/lib/counterpart/bundles.db
# The root file system is read-only.
SQLITE_TMPDIR: /var/lib/counterpart
{{- end }}
{{- with .Values.database.connections }}
COUNTERPART_DATABASE_CONNECTIONS: {{ int . | quote }}
{{- end }}
{{- if .Values.database.authority }}
PGSSLROOTCERT: /etc/counterpart/database-ca.pem
# The mode of the URL takes precedence.
PGSSLMODE: verify-full
{{- end }}

{{- if $spicedb.url }}
COUNTERPART_SPICEDB_URL: {{ $spicedb.url | quote }}
COUNTERPART_SPICEDB_TOKEN_FILE: /var/run/secrets/counterpart/spicedb/{{ $spicedb.token.key }}
COUNTERPART_SPICEDB_TIMEOUT: {{ $spicedb.timeout | quote }}
{{- if $spicedb.authority }}
COUNTERPART_SPICEDB_CA_FILE: /etc/counterpart/spicedb-ca.pem
{{- end }}
{{- end }}

COUNTERPART_JWT_ISSUER: {{ required "set issuer.url to the issuer of your callers' tokens" $issuer.url | quote }}
COUNTERPART_JWT_AUDIENCE: {{ $issuer.audience | quote }}
COUNTERPART_JWT_ISSUER_ALIASES: {{ join "," $issuer.aliases | quote }}
COUNTERPART_JWT_TYPE: {{ $issuer.tokenType | quote }}
{{- with $issuer.requiredClaims }}
COUNTERPART_REQUIRED_CLAIM: {{ join "\n" . | quote }}
{{- end }}
COUNTERPART_PRINCIPAL_TYPE_CLAIM: {{ $issuer.principalTypeClaim | quote }}
{{- if $issuer.keys }}
COUNTERPART_JWKS_FILE: /etc/counterpart/jwks.json
{{- end }}
{{- if $issuer.authority }}
SSL_CERT_FILE: /etc/counterpart/issuer-ca.pem
# Without the folder, the file would replace the public authorities.
SSL_CERT_DIR: /etc/ssl/certs
{{- end }}
{{- end }}
