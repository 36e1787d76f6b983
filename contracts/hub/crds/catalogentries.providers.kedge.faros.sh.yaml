apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: catalogentries.providers.kedge.faros.sh
spec:
  group: providers.kedge.faros.sh
  scope: Cluster
  names:
    kind: CatalogEntry
    listKind: CatalogEntryList
    plural: catalogentries
    singular: catalogentry
    shortNames: [ce]
  versions:
    - name: v1alpha1
      served: true
      storage: true
      subresources: { status: {} }
      additionalPrinterColumns:
        - { name: DisplayName, type: string, jsonPath: .spec.displayName }
        - { name: Version, type: string, jsonPath: .status.reportedVersion }
        - { name: Ready, type: string, jsonPath: '.status.conditions[?(@.type=="Ready")].status' }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          description: >-
            The entry of a provider in the catalogue. Each provider creates one in its own workspace, with its own name.
            Entries with other names are ignored.
          type: object
          required: [spec]
          properties:
            apiVersion: { type: string }
            kind: { type: string }
            metadata: { type: object }
            spec:
              description: The provider as tenants see it.
              type: object
              required: [displayName]
              properties:
                displayName:
                  type: string
                  minLength: 1
                  maxLength: 128
                description: { type: string, maxLength: 512 }
                vendor: { type: string, maxLength: 128 }
                version:
                  description: The version of the provider, until it reports the running one.
                  type: string
                  maxLength: 64
                iconURL: { type: string, maxLength: 256 }
                category:
                  description: The group of the portal that shows the provider.
                  type: string
                  maxLength: 64
                dependencies:
                  description: Providers that a workspace has to enable first.
                  type: array
                  maxItems: 32
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [name]
                  items:
                    type: object
                    required: [name]
                    properties:
                      name: { type: string, minLength: 1, maxLength: 63 }
                ui:
                  description: The user interface, which the hub serves below `/ui/providers/`.
                  type: object
                  required: [url]
                  properties:
                    url: { type: string, minLength: 1, maxLength: 512 }
                    indexPath:
                      description: The page for addresses without a file extension.
                      type: string
                      maxLength: 256
                      default: /
                    builtinRoute:
                      description: The page of the portal that takes the place of the user interface.
                      type: string
                      maxLength: 128
                    children:
                      description: Further pages that the portal links to.
                      type: array
                      maxItems: 32
                      items:
                        type: object
                        required: [displayName, builtinRoute]
                        properties:
                          displayName: { type: string, minLength: 1, maxLength: 128 }
                          builtinRoute: { type: string, minLength: 1, maxLength: 128 }
                backend:
                  description: The backend, to which the hub passes requests below `/services/providers/` on.
                  type: object
                  required: [url]
                  properties:
                    url: { type: string, minLength: 1, maxLength: 512 }
                    healthPath:
                      description: The path of the health check, for monitoring. The hub itself relies on heartbeats.
                      type: string
                      maxLength: 256
                      default: /healthz
                apiExport:
                  description: The API that workspaces can enable.
                  type: object
                  required: [name]
                  properties:
                    name: { type: string, minLength: 1, maxLength: 253 }
                    permissionClaims:
                      description: Other objects in these workspaces that the provider needs access to.
                      type: array
                      maxItems: 64
                      x-kubernetes-list-type: map
                      x-kubernetes-list-map-keys: [group, resource]
                      items:
                        type: object
                        required: [resource, verbs]
                        properties:
                          group:
                            description: The API group; empty for the core group.
                            type: string
                            maxLength: 253
                            default: ''
                          resource: { type: string, minLength: 1, maxLength: 63 }
                          verbs:
                            type: array
                            minItems: 1
                            maxItems: 16
                            items: { type: string, minLength: 1, maxLength: 32 }
                          tenantScoped:
                            description: Has no effect, since a claim only ever applies to the workspaces that accept it.
                            type: boolean
            status:
              description: The state that the hub has observed.
              type: object
              properties:
                workspace:
                  description: The path of the provider's workspace.
                  type: string
                endpoints:
                  description: The addresses that the hub uses.
                  type: object
                  properties:
                    ui: { type: string }
                    backend: { type: string }
                lastHeartbeat:
                  description: The time of the last heartbeat. It is updated at most every 20 seconds.
                  type: string
                  format: date-time
                backendHealthy:
                  description: Whether the health path of the backend responded with success at the last heartbeat.
                  type: boolean
                reportedVersion:
                  description: The version in the last heartbeat.
                  type: string
                reportedStatus:
                  description: The status in the last heartbeat.
                  type: string
                conditions:
                  description: The condition `Ready`.
                  type: array
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys: [type]
                  items:
                    type: object
                    required: [type, status, reason, message, lastTransitionTime]
                    properties:
                      type: { type: string, enum: [Ready] }
                      status: { type: string, enum: ['True', 'False', Unknown] }
                      reason:
                        type: string
                        enum:
                          - EndpointsResolved
                          - InvalidEndpoint
                          - NoEndpoint
                          - HeartbeatMissing
                          - BackendUnhealthy
                          - ForeignName
                      message: { type: string, maxLength: 32768 }
                      lastTransitionTime: { type: string, format: date-time }
                      observedGeneration: { type: integer, format: int64, minimum: 0 }
