{{/*
Renders a container's `name` and `env`, in which `extraEnv` replaces the chart's variables.
Takes a dict with the `context`, the container's `name`, and the chart's variables `before` and `after` `extraEnv`.

It fails if the live container lists a variable twice. Helm patches `env` by name, so it would delete both entries.
*/}}
{{- define "hub.nameAndEnv" -}}
{{- $fullname := include "hub.fullname" .context }}
{{- $namespace := .context.Release.Namespace }}
{{- $pod := dig "spec" "template" "spec" dict (lookup "apps/v1" "Deployment" $namespace $fullname) }}
{{- range concat ($pod.initContainers | default list) ($pod.containers | default list) }}
{{- $live := include "hub.names" (.env | default list) | fromJsonArray }}
{{- if lt (len (uniq $live)) (len $live) }}
{{- fail (printf "the `%s` container lists a variable twice, which Helm can't patch; remove any duplicate from `extraEnv`, run `kubectl delete deployment %s --namespace %s --cascade=orphan`, which keeps the pods running, then upgrade again" .name $fullname $namespace) }}
{{- end }}
{{- end }}

{{- $extra := .context.Values.extraEnv | default list }}
{{- $overridden := include "hub.names" $extra | fromJsonArray }}
{{- $env := list }}
{{- range .before }}{{ if not (has .name $overridden) }}{{ $env = append $env . }}{{ end }}{{ end }}
{{- $env = concat $env $extra }}
{{- range .after }}{{ if not (has .name $overridden) }}{{ $env = append $env . }}{{ end }}{{ end -}}
name: {{ .name }}
env:
  {{- toYaml $env | nindent 2 }}
{{- end }}

{{/* The names in a list of variables, as JSON. */}}
{{- define "hub.names" -}}
{{- $names := list }}
{{- range . }}{{ $names = append $names .name }}{{ end }}
{{- toJson $names }}
{{- end }}
