# The catalog entry that `init` creates. Its name must match the name in `provider.yaml`.
apiVersion: providers.kedge.faros.sh/v1alpha1
kind: CatalogEntry
metadata:
  name: quickstart
  annotations:
    # Backend paths that don't require a token. This example has none.
    providers.kedge.faros.sh/public-paths: ""
spec:
  displayName: Quickstart
  description: Composes greetings, with an API, a page and tools for AI assistants.
  vendor: Example
  version: 0.1.0
  category: Demo
  # The Helm chart rewrites the host and port in both URLs to point to its Service.
  ui:
    url: http://quickstart.kedge.svc.cluster.local:8081
  backend:
    url: http://quickstart.kedge.svc.cluster.local:8081
  apiExport:
    name: quickstart.providers.kedge.faros.sh
    permissionClaims:
      # The controller needs this to read the greeting signature from a ConfigMap.
      - resource: configmaps
        verbs: [get, list, watch]
