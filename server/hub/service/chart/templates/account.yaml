apiVersion: v1
kind: ServiceAccount
metadata:
  {{- include "hub.metadata" . | nindent 2 }}
{{- if include "hub.usesAccount" . }}
---
# For the kubeconfigs of providers. Their names are not known in advance, and RBAC cannot select by labels.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ include "hub.fullname" . | quote }}
  namespace: {{ .Values.providers.namespace | quote }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    verbs: [list, watch, create, patch, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ include "hub.fullname" . | quote }}
  namespace: {{ .Values.providers.namespace | quote }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ include "hub.fullname" . | quote }} }
subjects:
  - { kind: ServiceAccount, name: {{ include "hub.fullname" . | quote }}, namespace: {{ .Release.Namespace | quote }} }
{{- end }}
