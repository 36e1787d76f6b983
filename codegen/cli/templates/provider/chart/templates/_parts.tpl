{{- define "provider.selector" -}}
app.kubernetes.io/name: {{ .Chart.Name | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "provider.metadata" -}}
name: {{ .Release.Name | quote }}
namespace: {{ .Release.Namespace | quote }}
labels:
  {{- include "provider.selector" . | nindent 2 }}
  app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* manifest.yaml with the address of the Service. The paths of its addresses stay. */}}
{{- define "provider.entry" -}}
{{- $entry := .Files.Get "manifest.yaml" | fromYaml }}
{{- if not (and (dig "metadata" "name" "" $entry) $entry.spec) }}
{{- fail (print "manifest.yaml in the chart must be a CatalogEntry, or a link to one. " ($entry.Error | default "")) }}
{{- end }}
{{- $service := printf "http://%s.%s.svc.%s:%d" .Release.Name .Release.Namespace .Values.clusterDomain (int .Values.service.port) }}
{{- $address := .Values.url | default $service | trimSuffix "/" }}
{{- range $part := list $entry.spec.ui $entry.spec.backend | compact }}
{{- $_ := set $part "url" (print $address (urlParse ($part.url | default "")).path) }}
{{- end }}
{{- toYaml $entry }}
{{- end }}

{{- define "provider.name" -}}
{{ (include "provider.entry" . | fromYaml).metadata.name }}
{{- end }}

{{/* What both containers have in common. It ends with `env`, to which each adds its own variables. */}}
{{- define "provider.container" -}}
image: {{ required "set image to the image that you have built from the Containerfile" .Values.image | quote }}
imagePullPolicy: {{ .Values.imagePullPolicy }}
securityContext:
  readOnlyRootFilesystem: true
  allowPrivilegeEscalation: false
  capabilities: { drop: [ALL] }
resources: {{ toJson .Values.resources }}
volumeMounts:
  # With a `subPath`, a new token would not arrive.
  - { name: kubeconfig, mountPath: /var/run/secrets/kedge, readOnly: true }
  - { name: files, mountPath: /etc/kedge/chart, readOnly: true }
  {{- with .Values.extraVolumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
env:
  - { name: KEDGE_PROVIDER_NAME, value: {{ include "provider.name" . | quote }} }
  - { name: KEDGE_PROVIDER_KUBECONFIG, value: /var/run/secrets/kedge/kedge-provider-kubeconfig }
  - { name: KEDGE_CATALOGENTRY_FILE, value: /etc/kedge/chart/manifest.yaml }
  {{- with .Values.extraEnv }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
