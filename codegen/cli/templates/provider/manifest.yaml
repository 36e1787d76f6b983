# The entry in the catalogue, which `init` creates. Its name must be that of the Provider.
apiVersion: providers.kedge.faros.sh/v1alpha1
kind: CatalogEntry
metadata:
  name: quickstart
  annotations:
    # The paths of the backend that callers reach without a token: none.
    providers.kedge.faros.sh/public-paths: ""
spec:
  displayName: Quickstart
  description: Composes greetings, with an API, a page and tools for AI assistants.
  vendor: Example
  version: 0.1.0
  category: Demo
  # The chart replaces the host and the port of both addresses with those of its Service.
  ui:
    url: http://quickstart.kedge.svc.cluster.local:8081
  backend:
    url: http://quickstart.kedge.svc.cluster.local:8081
  apiExport:
    name: quickstart.providers.kedge.faros.sh
    permissionClaims:
      # The controller reads the signature of greetings from a ConfigMap.
      - resource: configmaps
        verbs: [get, list, watch]
