{{/* Subcharts share one namespace for templates, so these names start with the chart's name. */}}

{{/* The name of every object in the chart. */}}
{{- define "quickstart.provider.fullname" -}}
{{ .Values.fullnameOverride | default .Release.Name }}
{{- end }}

{{- define "quickstart.provider.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "quickstart.provider.metadata" -}}
name: {{ include "quickstart.provider.fullname" . | quote }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "quickstart.provider.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* Renders manifest.yaml with its URLs pointing to the Service, preserving their paths. */}}
{{- define "quickstart.provider.entry" -}}
{{- $entry := .Files.Get "manifest.yaml" | fromYaml }}
{{- if not (and (dig "metadata" "name" "" $entry) $entry.spec) }}
{{- fail (print "manifest.yaml in the chart must be a CatalogEntry, or a link to one. " ($entry.Error | default "")) }}
{{- end }}
{{- $service := printf "http://%s.%s.svc.%s:%d" (include "quickstart.provider.fullname" .) .Release.Namespace .Values.clusterDomain (int .Values.service.port) }}
{{- $address := .Values.url | default $service | trimSuffix "/" }}
{{- range $part := list $entry.spec.ui $entry.spec.backend | compact }}
{{- $_ := set $part "url" (print $address (urlParse ($part.url | default "")).path) }}
{{- end }}
{{- toYaml $entry }}
{{- end }}

{{- define "quickstart.provider.name" -}}
{{ (include "quickstart.provider.entry" . | fromYaml).metadata.name }}
{{- end }}

{{/* Settings shared by both containers. */}}
{{- define "quickstart.provider.container" -}}
image: {{ required "set image to the image you built from the Containerfile" .Values.image | quote }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
resources: {{ toJson .Values.resources }}
volumeMounts:
  # Don't use `subPath` here, or the pod won't see rotated tokens.
  - { name: kubeconfig, mountPath: /var/run/secrets/kedge, readOnly: true }
  - { name: files, mountPath: /etc/kedge/chart, readOnly: true }
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{- define "quickstart.provider.commonVariables" -}}
- { name: KEDGE_PROVIDER_NAME, value: {{ include "quickstart.provider.name" . | quote }} }
- { name: KEDGE_PROVIDER_KUBECONFIG, value: /var/run/secrets/kedge/kedge-provider-kubeconfig }
- { name: KEDGE_CATALOGENTRY_FILE, value: /etc/kedge/chart/manifest.yaml }
{{- end }}

{{- define "quickstart.provider.initVariables" -}}
- { name: KEDGE_SCHEMAS_DIR, value: /etc/kedge/schemas }
# Allows rolling back from a release that added a kind. This is an environment variable because
# older images would reject an unknown flag.
- { name: KEDGE_KEEP_REMOVED_KINDS, value: "true" }
{{- with .Values.bindGroups }}
- { name: KEDGE_BIND_GROUPS, value: {{ join "," . | quote }} }
{{- end }}
{{- end }}

{{- define "quickstart.provider.serveVariables" -}}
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
{{- end }}
