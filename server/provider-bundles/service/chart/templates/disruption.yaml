{{- if gt (int .Values.replicas) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "bundles.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  # No replica is ready while the database is down, which must not keep nodes from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "bundles.selector" . | nindent 6 }}
{{- end }}
