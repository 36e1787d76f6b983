{{- if gt (int .Values.replicas) 1 -}}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  {{- include "hub.metadata" . | nindent 2 }}
spec:
  maxUnavailable: 1
  # No replica is ready while kcp is down, which must not keep nodes from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      {{- include "hub.selector" . | nindent 6 }}
{{- end }}
