{{/*
Renders a container's `name` and `env`, in which `extraEnv` replaces the chart's variables.
Takes a dict with the `context`, the container's `name`, and the chart's variables `before` and `after` `extraEnv`.

Up to Counterpart 0.1.6, charts listed an overridden variable twice. Helm patches `env` by name, so it can't change
the second entry, and removing either entry deletes both. A live list with duplicates is therefore kept for as long
as it's up to date. After that, the container gets a new name, which makes Helm replace it instead of patching it.
*/}}
{{- define "hub.nameAndEnv" -}}
{{- $extra := .context.Values.extraEnv | default list }}
{{- $after := .after | default list }}
{{- $overridden := include "hub.names" $extra | fromJsonArray }}
{{- $env := list }}
{{- range .before }}{{ if not (has .name $overridden) }}{{ $env = append $env . }}{{ end }}{{ end }}
{{- $env = concat $env $extra }}
{{- $overridesWin := true }}
{{- range $after }}
{{- if has .name $overridden }}{{ $overridesWin = false }}{{ else }}{{ $env = append $env . }}{{ end }}
{{- end }}

{{- $deployment := lookup "apps/v1" "Deployment" .context.Release.Namespace (include "hub.fullname" .context) }}
{{- $pod := dig "spec" "template" "spec" dict $deployment }}
{{- $liveEnvs := dict }}
{{- range concat ($pod.initContainers | default list) ($pod.containers | default list) }}
{{- $_ := set $liveEnvs .name .env }}
{{- end }}
{{- $live := get $liveEnvs .name | default list }}
{{- $liveNames := include "hub.names" $live | fromJsonArray }}

{{- $withDuplicates := concat .before $extra $after }}
{{- $evidence := dict "deployment" $deployment "revision" .context.Release.Revision "live" $liveNames "overridden" $overridden "own" (concat .before $after) "withDuplicates" $withDuplicates }}
{{- $name := .name }}
{{- $newName := print .name "-v2" }}
{{- if hasKey $liveEnvs $newName }}
{{- $name = $newName }}
{{- else if and $overridesWin (eq (toJson $live) (toJson $withDuplicates)) }}
{{- $env = $withDuplicates }}
{{- else if or (lt (len (uniq $liveNames)) (len $liveNames)) (include "hub.mayHideDuplicates" $evidence) }}
{{- $name = $newName }}
{{- end -}}
name: {{ $name }}
env:
  {{- toYaml $env | nindent 2 }}
{{- end }}

{{/*
Not empty if the previous revision may list a variable twice although the live container has it once.

That happens when an upgrade adds an override to a 0.1.6 chart: the patch merges both entries at the position of the
first. Templates can't read the previous revision, so this rules out the cases in which it can't have happened.
*/}}
{{- define "hub.mayHideDuplicates" -}}
{{- $isOlderChart := not (dig "metadata" "annotations" "counterpart/extra-env" "" .deployment) }}
{{- $wasPatched := gt (int .revision) 2 }}
{{- range dig "metadata" "managedFields" list .deployment }}
{{- if and (eq .manager "helm") (eq .operation "Apply") }}{{ $wasPatched = false }}{{ end }}
{{- end }}

{{- $own := include "hub.names" .own | fromJsonArray }}
{{- $liveOrder := list }}
{{- range .live }}{{ if has . $own }}{{ $liveOrder = append $liveOrder . }}{{ end }}{{ end }}
{{- $mergedOrder := list }}
{{- range .withDuplicates }}{{ if has .name $liveOrder }}{{ $mergedOrder = append $mergedOrder .name }}{{ end }}{{ end }}

{{- if and $isOlderChart $wasPatched (deepEqual $liveOrder (uniq $mergedOrder)) }}
{{- range .overridden }}{{ if has . $liveOrder }}true{{ end }}{{ end }}
{{- end }}
{{- end }}

{{/* The names in a list of variables, as JSON. */}}
{{- define "hub.names" -}}
{{- $names := list }}
{{- range . }}{{ $names = append $names .name }}{{ end }}
{{- toJson $names }}
{{- end }}
