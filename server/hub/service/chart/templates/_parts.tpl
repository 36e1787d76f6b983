{{/* The name of every object in the chart. */}}
{{- define "hub.fullname" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- define "hub.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "hub.metadata" -}}
name: {{ include "hub.fullname" . | quote }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "hub.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Not empty if the hub delivers kubeconfigs within its own cluster, which is all that it needs its account for. */}}
{{- define "hub.usesAccount" -}}
{{- if and .Values.providers.namespace (not .Values.providers.cluster.secretName) }}true{{ end }}
{{- end }}

{{/* The variables of the container, as a map. Empty ones are not set. */}}
{{- define "hub.variables" -}}
{{- $issuer := .Values.issuer }}
{{- $providers := .Values.providers }}
COUNTERPART_LISTEN: 0.0.0.0:8080
COUNTERPART_KUBECONFIG: /var/run/secrets/counterpart/kcp/{{ .Values.kubeconfig.key }}
COUNTERPART_PROBLEM_TYPE_BASE: {{ .Values.problemTypeBase | quote }}
COUNTERPART_PUBLIC_URL: {{ .Values.publicUrl | quote }}
COUNTERPART_REQUEST_TIMEOUT: {{ .Values.requestTimeout | quote }}
COUNTERPART_TOOL_TIMEOUT: {{ .Values.toolTimeout | quote }}
{{- with .Values.idleTimeout }}
COUNTERPART_IDLE_TIMEOUT: {{ quote . }}
{{- end }}
{{- with .Values.headerBytes }}
COUNTERPART_HEADER_BYTES: {{ int . | quote }}
{{- end }}
COUNTERPART_LOG: {{ .Values.log | quote }}
{{- /* After `helm upgrade --reuse-values`, the value can be missing. */}}
{{- if eq (toString .Values.passThrough) "false" }}
COUNTERPART_NO_PASS_THROUGH: "true"
{{- end }}

COUNTERPART_JWT_ISSUER: {{ required "set issuer.url to the OpenID Connect issuer of your users" $issuer.url | quote }}
COUNTERPART_JWT_AUDIENCE: {{ $issuer.audience | quote }}
COUNTERPART_JWT_ISSUER_ALIASES: {{ join "," $issuer.aliases | quote }}
COUNTERPART_JWT_TYPE: {{ $issuer.tokenType | quote }}
{{- with $issuer.requiredClaims }}
COUNTERPART_REQUIRED_CLAIM: {{ join "\n" . | quote }}
{{- end }}
COUNTERPART_OIDC_CLIENT_ID: {{ $issuer.clientId | quote }}
COUNTERPART_OIDC_SCOPES: {{ join "," $issuer.scopes | quote }}
COUNTERPART_KUBECTL_CLIENT_ID: {{ $issuer.kubectlClientId | quote }}
COUNTERPART_USERNAME_CLAIM: {{ $issuer.usernameClaim | quote }}
COUNTERPART_USERNAME_PREFIX: {{ $issuer.usernamePrefix | quote }}
COUNTERPART_GROUPS_CLAIM: {{ $issuer.groupsClaim | quote }}
COUNTERPART_GROUPS_PREFIX: {{ $issuer.groupsPrefix | quote }}
COUNTERPART_PRINCIPAL_TYPE_CLAIM: {{ $issuer.principalTypeClaim | quote }}
{{- if $issuer.clientSecret.secretName }}
COUNTERPART_OIDC_CLIENT_SECRET_FILE: /var/run/secrets/counterpart/client/{{ $issuer.clientSecret.key }}
{{- end }}
{{- if $issuer.keys }}
COUNTERPART_JWKS_FILE: /etc/counterpart/jwks.json
{{- end }}
{{- if $issuer.authority }}
SSL_CERT_FILE: /etc/counterpart/issuer-ca.pem
# Without the folder, the file would replace the public authorities.
SSL_CERT_DIR: /etc/ssl/certs
{{- end }}

COUNTERPART_POD_NAMESPACE: {{ $providers.namespace | quote }}
COUNTERPART_PROVIDER_SERVER_URL: {{ $providers.serverUrl | quote }}
# `helm upgrade --reuse-values` can keep a 0.1 image, whose backends are open without this.
COUNTERPART_CLOSED_BACKENDS: "true"
{{- if $providers.throughHub }}
{{- $_ := required "set publicUrl, which providers.throughHub puts into kubeconfigs" .Values.publicUrl }}
COUNTERPART_KUBECONFIGS_THROUGH_HUB: "true"
{{- end }}
{{- if .Values.publicAuthority }}
COUNTERPART_PUBLIC_CA_FILE: /etc/counterpart/public-ca.pem
{{- end }}
{{- if $providers.hosts }}
COUNTERPART_PROVIDER_HOSTS: {{ join "," $providers.hosts | quote }}
{{- else if $providers.cluster.secretName }}
{{- fail "set providers.hosts to the hosts at which the hub reaches the providers of the other cluster" }}
{{- else }}
{{- $services := printf "*.%s.svc" $providers.namespace | replace ".." "." }}
COUNTERPART_PROVIDER_HOSTS: "{{ $services }},{{ $services }}.{{ .Values.clusterDomain }}"
{{- end }}
{{- with $providers.requests }}
COUNTERPART_PROVIDER_REQUESTS: {{ int . | quote }}
{{- end }}
{{- if $providers.authority }}
COUNTERPART_PROVIDER_CA_FILE: /etc/counterpart/provider-ca.pem
{{- end }}
{{- if $providers.cluster.secretName }}
{{- $_ := required "set providers.namespace to the namespace of the providers in the other cluster" $providers.namespace }}
COUNTERPART_POD_KUBECONFIG: /var/run/secrets/counterpart/pods/{{ $providers.cluster.key }}
{{- end }}
{{- end }}
