openapi: 3.1.0
info:
  title: Hub
  version: 2.1.0
  summary: Lists the providers of a platform, enables them for tenants, and passes requests on to them.
  description: >-
    A provider adds an API to the platform. Its administrator creates a `Provider` object with the Kubernetes API, and the
    provider itself creates a `CatalogEntry`. Both are described by the CustomResourceDefinitions in `crds`.
    Tenants use the operations below.
  license: { name: MIT OR Apache-2.0, identifier: MIT OR Apache-2.0 }
servers: [{ url: / }]
security: [{ bearer: [] }]
tags:
  - { name: signIn, description: Tokens of the platform's OpenID Connect issuer. }
  - { name: workspaces, description: The workspaces of the caller. }
  - { name: providers, description: The catalogue of providers. }
  - { name: enablement, description: The providers that a tenant's workspace uses. }
  - { name: proxies, description: User interfaces and backends of providers. }
  - { name: tools, description: The tools of providers for AI assistants. }
  - { name: portal, description: 'Details about users, kinds, objects and clusters that the portal shows.' }

x-counterpart:
  notation: 1
  problems:
    discriminator: code
    type-base: https://errors.example.com/
    media-type: application/problem+json
    schema: { $ref: '#/components/schemas/Problem' }
    everywhere: [internal]
    codes:
      # Any operation.
      unauthenticated:
        status: 401
        title: Not authenticated
        means: >-
          The bearer token of the request is missing or invalid. `WWW-Authenticate` is `Bearer`, for MCP with the
          parameters `resource_metadata` and `scope`.
        effect: none
      internal:
        status: 500
        title: Internal error
        means: The server failed. The reason is in its log.
        effect: unknown
      control_plane_unavailable:
        status: 503
        title: Control plane unavailable
        means: The control plane does not respond. The request may have had an effect; repeat it to complete it.
        effect: unknown
        retry: { when: same-request, after: PT2S, at-most: 5 }
        headers: { Retry-After: { required: true, schema: { const: '2' } } }

      # Bodies.
      invalid_body:
        status: 400
        title: Invalid body
        means: The request body is malformed, or a property is missing or invalid.
        effect: none
      body_too_large:
        status: 413
        title: Body too large
        means: The request body is too large.
        effect: none
      unsupported_media_type:
        status: 415
        title: Unsupported media type
        means: The request body is not `application/json`.
        effect: none

      # Signing in.
      sign_in_not_configured:
        status: 404
        title: No sign-in
        means: The hub has no OpenID Connect issuer or client, so callers bring their tokens from elsewhere.
        effect: none
      sign_in_rejected:
        status: 400
        title: Sign-in rejected
        means: The issuer rejects the code or the refresh token, or its token is not valid for the hub.
        effect: none
      issuer_unavailable:
        status: 502
        title: Issuer unavailable
        means: The issuer does not respond, or its response is invalid.
        effect: unknown

      # Tenants.
      tenant_mismatch:
        status: 400
        title: Tenant mismatch
        means: The tenant headers name another workspace than the path.
        effect: none
      not_a_member:
        status: 403
        title: Not a member
        means: The workspace does not exist, or the control plane does not allow the caller to do this in it.
        effect: none

      # Providers.
      provider_not_found:
        status: 404
        title: No such provider
        means: The catalogue has no provider with this name.
        effect: none
      not_this_provider:
        status: 403
        title: Not this provider
        means: The token belongs to another account than that of the provider.
        effect: none

      # Enabling and disabling.
      claim_not_declared:
        status: 400
        title: Claim not declared
        means: The request accepts a permission claim that the provider does not declare.
        effect: none
      claims_changed:
        status: 409
        title: Claims changed
        means: The provider's claims or the workspace's decisions differ from those that `X-Kedge-Reviewed` names.
        effect: none
      provider_has_no_export:
        status: 409
        title: Nothing to enable
        means: The provider has no API that a workspace could use.
        effect: none
      dependencies_missing:
        status: 409
        title: Dependencies missing
        means: The provider requires others that are not enabled in the workspace.
        effect: none
        members:
          missing:
            schema: { type: array, items: { $ref: '#/components/schemas/ProviderName' } }
            required: true
            means: These providers, which have to be enabled first.
      provider_not_provisioned:
        status: 409
        title: Provider not provisioned
        means: The provider has not created its API yet.
        effect: none
        retry: { when: same-request, after: PT5S, at-most: 5 }
        headers: { Retry-After: { required: true, schema: { const: '5' } } }
      disable_in_progress:
        status: 409
        title: Still being disabled
        means: The provider is being disabled in the workspace. It can be enabled again afterwards.
        effect: none
        retry: { when: same-request, after: PT5S, at-most: 5 }
        headers: { Retry-After: { required: true, schema: { const: '5' } } }
      binding_name_taken:
        status: 409
        title: Binding name taken
        means: The workspace has an API binding with the provider's name that refers to another API.
        effect: none
      naming_conflict:
        status: 409
        title: Naming conflict
        means: The workspace already has a kind with a name that the provider's API uses.
        effect: none
      provider_being_deleted:
        status: 409
        title: Provider being deleted
        means: The administrator has deleted the provider, so no further workspace can enable it.
        effect: none
      required_by_others:
        status: 409
        title: Required by others
        means: Other enabled providers require this one.
        effect: none
        members:
          dependents:
            schema: { type: array, items: { $ref: '#/components/schemas/ProviderName' } }
            required: true
            means: These providers, which have to be disabled first.
      not_a_provider_binding:
        status: 409
        title: Not a provider's binding
        means: The API binding with this name does not belong to the provider, so it is not deleted.
        effect: none

      # Proxies.
      provider_has_no_ui:
        status: 404
        title: No user interface
        means: The provider has no user interface.
        effect: none
      provider_has_no_backend:
        status: 404
        title: No backend
        means: The provider has no backend.
        effect: none
      provider_not_enabled:
        status: 403
        title: Provider not enabled
        means: The provider has an API, and the request names no workspace that has enabled it.
        effect: none
      provider_overloaded:
        status: 503
        title: Provider overloaded
        means: Too many requests are waiting for this provider. This one was not passed on.
        effect: none
        retry: { when: same-request, after: PT1S, at-most: 3 }
        headers: { Retry-After: { required: true, schema: { const: '1' } } }
      provider_not_ready:
        status: 503
        title: Provider not ready
        means: The provider has an invalid address, fails its health check, or has stopped sending heartbeats.
        effect: none
        retry: { when: same-request, after: PT10S, at-most: 5 }
        headers: { Retry-After: { required: true, schema: { const: '10' } } }
      provider_unreachable:
        status: 502
        title: Provider unreachable
        means: The connection to the provider failed, or ended before its response.
        effect: unknown
      provider_timed_out:
        status: 504
        title: Provider timed out
        means: The provider did not respond in time.
        effect: unknown

      # Tools.
      mcp_server_not_found:
        status: 404
        title: No such MCP server
        means: The workspace has no MCP server with this name.
        effect: none
      origin_not_allowed:
        status: 403
        title: Origin not allowed
        means: The request comes from a web page of another site.
        effect: none

      # Outside any operation.
      route_not_found:
        status: 404
        title: No such path
        means: No operation has this path.
        effect: none
      method_not_allowed:
        status: 405
        title: Method not allowed
        means: The path exists, but not with this method. `Allow` lists its methods.
        effect: none
        headers: { Allow: { required: true, schema: { type: string, minLength: 1 } } }
      request_timeout:
        status: 408
        title: Request timeout
        means: The request did not arrive in time.
        effect: none
      uri_too_long:
        status: 414
        title: URI too long
        means: The request target is too long.
        effect: none
      headers_too_large:
        status: 431
        title: Headers too large
        means: The header section is too large.
        effect: none
      overloaded:
        status: 503
        title: Overloaded
        means: The server is overloaded and has not processed the request.
        effect: none
        retry: { when: same-request, after: PT1S, at-most: 3 }
        headers: { Retry-After: { required: true, schema: { const: '1' } } }
  outside:
    no-path: route_not_found
    no-method: method_not_allowed
    slow-request: request_timeout
    long-target: uri_too_long
    large-headers: headers_too_large
    overload: overloaded
  faults:
    unauthenticated: unauthenticated
    # A name that no workspace or provider can have is treated like one that does not exist.
    parameter:
      name: provider_not_found
      org: not_a_member
      ws: not_a_member
      cluster: not_a_member
      server: mcp_server_not_found
      organization: not_a_member
      X-Kedge-Org: tenant_mismatch
      X-Kedge-Workspace: tenant_mismatch
      X-Kedge-Reviewed: claims_changed
    media-type: unsupported_media_type
    too-large: body_too_large
    unreadable: invalid_body
    shape: invalid_body
    constraint: invalid_body
    timeout: internal
    panic: internal
    answer: internal
  violations: { into: detail, form: sentences }

paths:
  /api/sign-in:
    post:
      operationId: BeginSignIn
      tags: [signIn]
      summary: Begins the authorization code flow with PKCE.
      description: The hub stores nothing. The caller keeps the response until the issuer sends the user back to the portal.
      security: []
      responses:
        '200':
          description: The address to send the user to.
          content: { application/json: { schema: { $ref: '#/components/schemas/SignInAttempt' } } }
      x-counterpart: { problems: [sign_in_not_configured, issuer_unavailable] }
  /api/sign-in/complete:
    post:
      operationId: CompleteSignIn
      tags: [signIn]
      summary: Exchanges the code of the issuer for a token.
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/SignInCode' } } }
      responses:
        '200':
          description: The user is signed in.
          content: { application/json: { schema: { $ref: '#/components/schemas/Session' } } }
      x-counterpart:
        problems: [invalid_body, sign_in_rejected, sign_in_not_configured, body_too_large, unsupported_media_type, issuer_unavailable]
        body-limit: 16384
  /api/sign-in/renew:
    post:
      operationId: RenewSignIn
      tags: [signIn]
      summary: Exchanges a refresh token for a new token.
      security: []
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/SignInRenewal' } } }
      responses:
        '200':
          description: The user is still signed in.
          content: { application/json: { schema: { $ref: '#/components/schemas/Session' } } }
      x-counterpart:
        problems: [invalid_body, sign_in_rejected, sign_in_not_configured, body_too_large, unsupported_media_type, issuer_unavailable]
        body-limit: 16384

  /api/workspaces:
    get:
      operationId: ListWorkspaces
      tags: [workspaces]
      summary: Lists the workspaces that the caller may enter, sorted by organization and name.
      parameters:
        - name: organization
          in: query
          description: Limits the list to one organization.
          schema: { $ref: '#/components/schemas/WorkspaceName' }
      responses:
        '200':
          description: The workspaces.
          content: { application/json: { schema: { $ref: '#/components/schemas/WorkspaceList' } } }
      x-counterpart: { problems: [unauthenticated, not_a_member, control_plane_unavailable] }

  /api/providers:
    get:
      operationId: ListProviders
      tags: [providers]
      summary: Lists all providers, sorted by name.
      responses:
        '200':
          description: The catalogue.
          content: { application/json: { schema: { $ref: '#/components/schemas/ProviderList' } } }
      x-counterpart: { problems: [unauthenticated, control_plane_unavailable] }
  /api/providers/{name}/heartbeat:
    post:
      operationId: HeartbeatProvider
      tags: [providers]
      summary: Reports that a provider is alive.
      description: >-
        A provider sends a heartbeat every 30 seconds, with the token of its kubeconfig.
        90 seconds after the last one it is no longer ready. A provider that has never sent any counts as ready.
        The hub also requests the health path of the provider's backend. If that fails, the provider is not ready either.
      security: [{ provider: [] }]
      parameters: [{ $ref: '#/components/parameters/ProviderName' }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Heartbeat' } } }
      responses:
        '200':
          description: The heartbeat was recorded.
          content: { application/json: { schema: { $ref: '#/components/schemas/HeartbeatReceipt' } } }
      x-counterpart:
        problems:
          - invalid_body
          - unauthenticated
          - not_this_provider
          - provider_not_found
          - body_too_large
          - unsupported_media_type
          - control_plane_unavailable
        body-limit: 4096

  /api/orgs/{org}/workspaces/{ws}/providers/enabled:
    parameters:
      - { $ref: '#/components/parameters/OrgHeader' }
      - { $ref: '#/components/parameters/WorkspaceHeader' }
      - { $ref: '#/components/parameters/Org' }
      - { $ref: '#/components/parameters/Workspace' }
    get:
      operationId: ListEnabledProviders
      tags: [enablement]
      summary: Lists the providers that a workspace uses, sorted by name.
      responses:
        '200':
          description: The providers with the state of each.
          content: { application/json: { schema: { $ref: '#/components/schemas/EnabledProviderList' } } }
      x-counterpart:
        problems: [tenant_mismatch, unauthenticated, not_a_member, control_plane_unavailable]
  /api/orgs/{org}/workspaces/{ws}/providers/{name}/enable:
    parameters:
      - { $ref: '#/components/parameters/OrgHeader' }
      - { $ref: '#/components/parameters/WorkspaceHeader' }
      - { $ref: '#/components/parameters/Org' }
      - { $ref: '#/components/parameters/Workspace' }
      - { $ref: '#/components/parameters/ProviderName' }
    post:
      operationId: EnableProvider
      tags: [enablement]
      summary: Adds the API of a provider to a workspace.
      description: >-
        The provider gets the permissions that the request accepts, with the verbs that the provider declares.
        Claims that are not accepted are rejected; the API is added nevertheless, but the provider may not work completely.
        If the provider is enabled already, its permissions are changed.
        A request without a body accepts no new claim, and keeps earlier decisions.
      parameters:
        - name: X-Kedge-Reviewed
          in: header
          description: >-
            What the user saw when deciding: the provider's `claimsDigest` and, if the workspace had enabled the provider,
            a dot and its `decisionsDigest`. If either is out of date, the request changes nothing and fails with
            `claims_changed`. A retry succeeds as long as the claims are the same and its decisions are in force.
          schema: { type: string }
      requestBody:
        content: { application/json: { schema: { $ref: '#/components/schemas/EnableRequest' } } }
      responses:
        '200':
          description: The API can be used.
          content: { application/json: { schema: { $ref: '#/components/schemas/EnabledProvider' } } }
        '202':
          description: The API will be available soon. Repeat the request to wait for it.
          headers:
            Retry-After: { description: The pause before that in seconds., required: true, schema: { type: integer, format: int32, minimum: 1 } }
          content: { application/json: { schema: { $ref: '#/components/schemas/EnabledProvider' } } }
      x-counterpart:
        problems:
          - tenant_mismatch
          - invalid_body
          - claim_not_declared
          - claims_changed
          - unauthenticated
          - not_a_member
          - provider_not_found
          - provider_has_no_export
          - dependencies_missing
          - provider_not_provisioned
          - disable_in_progress
          - binding_name_taken
          - naming_conflict
          - provider_being_deleted
          - body_too_large
          - unsupported_media_type
          - control_plane_unavailable
        body-limit: 65536
  /api/orgs/{org}/workspaces/{ws}/providers/{name}/disable:
    parameters:
      - { $ref: '#/components/parameters/OrgHeader' }
      - { $ref: '#/components/parameters/WorkspaceHeader' }
      - { $ref: '#/components/parameters/Org' }
      - { $ref: '#/components/parameters/Workspace' }
      - name: name
        in: path
        required: true
        description: The provider. Disabling one that the workspace does not use has no effect.
        schema: { type: string }
    post:
      operationId: DisableProvider
      tags: [enablement]
      summary: Removes the API of a provider from a workspace, and deletes all objects of this API there.
      description: Enabling the provider again does not restore the objects.
      responses:
        '202':
          description: Objects are still being deleted. Repeat the request to wait for the end.
          headers:
            Retry-After: { description: The pause before that in seconds., required: true, schema: { type: integer, format: int32, minimum: 1 } }
          content: { application/json: { schema: { $ref: '#/components/schemas/EnabledProvider' } } }
        '204': { description: The workspace does not use the provider. }
      x-counterpart:
        problems:
          - tenant_mismatch
          - unauthenticated
          - not_a_member
          - required_by_others
          - not_a_provider_binding
          - control_plane_unavailable
        faults: { parameter: { name: not_a_provider_binding } }

  /api/orgs/{org}/workspaces/{ws}/providers/{name}/token:
    parameters:
      - { $ref: '#/components/parameters/OrgHeader' }
      - { $ref: '#/components/parameters/WorkspaceHeader' }
      - { $ref: '#/components/parameters/Org' }
      - { $ref: '#/components/parameters/Workspace' }
      - { $ref: '#/components/parameters/ProviderName' }
    post:
      operationId: CreatePageToken
      tags: [proxies]
      summary: Creates a token for the user interface of a provider.
      description: >-
        The token is only valid for requests to the backend of this provider, as the caller and in this workspace.
        The portal passes it to the provider's page, which never sees the caller's own token.
      responses:
        '200':
          description: The token.
          content: { application/json: { schema: { $ref: '#/components/schemas/PageToken' } } }
      x-counterpart:
        problems:
          - tenant_mismatch
          - unauthenticated
          - not_a_member
          - provider_not_enabled
          - provider_not_found
          - control_plane_unavailable
  /ui/providers/{name}/{path}:
    get:
      operationId: ProxyProviderUi
      tags: [proxies]
      summary: Returns a file of a provider's user interface.
      description: >-
        If the last segment of `path` has no extension, or `path` is the route of a child page, the provider's index page is
        returned, so that the page can have addresses of its own.
        If the file's URL is under the backend's, it must be a public path, or HTML, a script, a source map, WebAssembly, a
        style sheet, an image or a font.
      security: []
      parameters:
        - { $ref: '#/components/parameters/ProviderName' }
        - { $ref: '#/components/parameters/Rest' }
      responses:
        '200': { description: The response of the provider. Its status and header fields are passed on too. }
      x-counterpart:
        pass-through: { rest: path }
        problems:
          - unauthenticated
          - provider_not_found
          - provider_has_no_ui
          - provider_unreachable
          - provider_not_ready
          - provider_overloaded
          - control_plane_unavailable
          - provider_timed_out
  /services/providers/{name}/{path}:
    get:
      operationId: ProxyProviderBackend
      tags: [proxies]
      summary: Passes a request on to a provider's backend.
      description: >-
        This works with every method, with bodies of any size and with upgrades such as WebSocket.
        The backend receives `X-Kedge-User` with the caller, and `X-Kedge-Org`, `X-Kedge-Workspace`, `X-Kedge-Tenant` and
        `X-Kedge-Cluster` with the workspace, if the request names one. These values are verified.
        `Authorization` is replaced with a token that proves them to this provider, and is valid for a minute.
        If the provider has an API, the workspace must have enabled it.
        A request without a token is only passed on if the provider declares its path as public, and has none of these headers.
      security: [{ bearer: [] }, { page: [] }, {}]
      parameters:
        - { $ref: '#/components/parameters/ProviderName' }
        - { $ref: '#/components/parameters/Rest' }
      responses:
        '200': { description: The response of the provider. Its status and header fields are passed on too. }
      x-counterpart:
        pass-through: { rest: path, methods: any }
        problems:
          - unauthenticated
          - not_a_member
          - provider_not_enabled
          - provider_not_found
          - provider_has_no_backend
          - provider_unreachable
          - provider_not_ready
          - provider_overloaded
          - control_plane_unavailable
          - provider_timed_out

  /services/mcpserver/{cluster}/apis/kedge.faros.sh/v1alpha1/mcpservers/{server}/mcp:
    post:
      operationId: CallMcp
      tags: [tools]
      summary: Handles a message of the Model Context Protocol.
      description: >-
        The server has the tools of the providers that are ready and that the caller may use in the workspace, named
        `<provider>__<tool>`.
        The transport is Streamable HTTP without sessions.
      parameters:
        - { $ref: '#/components/parameters/WorkspacePath' }
        - { $ref: '#/components/parameters/McpServer' }
      requestBody:
        required: true
        content: { application/json: { schema: { description: A JSON-RPC 2.0 request or notification., type: object } } }
      responses:
        '200':
          description: >-
            The JSON-RPC response, with a result or an error.
            A call of a tool can be an event stream instead, in which notifications of progress come first.
          content:
            application/json: { schema: { type: object } }
            text/event-stream: { schema: { type: object } }
        '202': { description: The message was a notification. }
        '400':
          description: >-
            The JSON-RPC error for an unsupported protocol version, a missing client capability, a malformed `_meta`, or an
            `Mcp-*` header that doesn't match the body. Revisions before 2026-07-28 receive it with status 200.
          content: { application/json: { schema: { type: object } } }
        '404':
          description: The JSON-RPC error for an unknown method. Revisions before 2026-07-28 receive it with status 200.
          content: { application/json: { schema: { type: object } } }
      x-counterpart:
        problems:
          - invalid_body
          - unauthenticated
          - not_a_member
          - origin_not_allowed
          - mcp_server_not_found
          - body_too_large
          - unsupported_media_type
          - control_plane_unavailable
        body-limit: 1048576
  /.well-known/oauth-protected-resource:
    get:
      operationId: DescribeHubResource
      tags: [tools]
      summary: Tells clients where to get a token for the hub (RFC 9728).
      security: []
      responses:
        '200':
          description: The metadata.
          content: { application/json: { schema: { $ref: '#/components/schemas/ResourceMetadata' } } }
      x-counterpart: { problems: [sign_in_not_configured] }
  /.well-known/oauth-protected-resource/services/mcpserver/{cluster}/apis/kedge.faros.sh/v1alpha1/mcpservers/{server}/mcp:
    get:
      operationId: DescribeMcpResource
      tags: [tools]
      summary: Tells MCP clients where to get a token for one server (RFC 9728).
      description: The response is the same whether or not the workspace exists.
      security: []
      parameters:
        - { $ref: '#/components/parameters/WorkspacePath' }
        - { $ref: '#/components/parameters/McpServer' }
      responses:
        '200':
          description: The metadata.
          content: { application/json: { schema: { $ref: '#/components/schemas/ResourceMetadata' } } }
      x-counterpart: { problems: [not_a_member, sign_in_not_configured, mcp_server_not_found] }

  /api/portal/user:
    get:
      operationId: DescribeUser
      tags: [portal]
      summary: Returns the names by which role bindings refer to the caller.
      responses:
        '200':
          description: The caller.
          content: { application/json: { schema: { $ref: '#/components/schemas/User' } } }
      x-counterpart: { problems: [unauthenticated] }
  /api/portal/providers/{name}/kinds:
    get:
      operationId: ListKinds
      tags: [portal]
      summary: Lists the kinds that a provider adds to a workspace.
      parameters: [{ $ref: '#/components/parameters/ProviderName' }]
      responses:
        '200':
          description: The kinds. There are none before the provider has created its API.
          content: { application/json: { schema: { $ref: '#/components/schemas/KindList' } } }
      x-counterpart: { problems: [unauthenticated, provider_not_found, control_plane_unavailable] }
  /api/portal/orgs/{org}/workspaces/{ws}/cluster:
    get:
      operationId: DescribeCluster
      tags: [portal]
      summary: Returns the content of a kubeconfig for a workspace, without any secret.
      parameters:
        - { $ref: '#/components/parameters/Org' }
        - { $ref: '#/components/parameters/Workspace' }
      responses:
        '200':
          description: The logical cluster of the workspace.
          content: { application/json: { schema: { $ref: '#/components/schemas/Cluster' } } }
      x-counterpart: { problems: [unauthenticated, not_a_member, control_plane_unavailable] }
  /api/inventory/orgs/{org}/workspaces/{ws}/providers/{name}:
    get:
      operationId: CountObjects
      tags: [portal]
      summary: Counts the objects that disabling a provider would delete.
      description: The caller needs the right to disable the provider, and none on its kinds.
      parameters:
        - { $ref: '#/components/parameters/Org' }
        - { $ref: '#/components/parameters/Workspace' }
        - { name: name, in: path, required: true, description: The provider., schema: { type: string } }
      responses:
        '200':
          description: The numbers of objects. A provider that is not enabled has no kinds.
          content: { application/json: { schema: { $ref: '#/components/schemas/ObjectCounts' } } }
      x-counterpart:
        problems: [unauthenticated, not_a_member, control_plane_unavailable]
        faults: { parameter: { name: not_a_member } }

components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: A token of the platform's identity provider.
    provider:
      type: http
      scheme: bearer
      description: The token in the kubeconfig of a provider.
    page:
      type: apiKey
      in: header
      name: X-Kedge-Page-Token
      description: A token of `CreatePageToken`.

  parameters:
    ProviderName:
      name: name
      in: path
      required: true
      description: The provider.
      schema: { $ref: '#/components/schemas/ProviderName' }
    Rest:
      name: path
      in: path
      required: true
      description: The path at the provider.
      schema: { type: string }
    Org:
      name: org
      in: path
      required: true
      description: The organization.
      schema: { $ref: '#/components/schemas/WorkspaceName' }
    Workspace:
      name: ws
      in: path
      required: true
      description: The workspace within the organization.
      schema: { $ref: '#/components/schemas/WorkspaceName' }
    WorkspacePath:
      name: cluster
      in: path
      required: true
      description: The path of the workspace, such as `root:kedge:tenants:acme:shop`.
      schema: { type: string }
    McpServer:
      name: server
      in: path
      required: true
      description: The selection of tools.
      schema: { $ref: '#/components/schemas/McpServer' }
    OrgHeader:
      name: X-Kedge-Org
      in: header
      description: The organization again. If it is sent, it must equal the name in the path.
      schema: { type: string }
    WorkspaceHeader:
      name: X-Kedge-Workspace
      in: header
      description: The workspace again. If it is sent, it must equal the name in the path.
      schema: { type: string }

  schemas:
    # Values.
    ProviderName:
      description: The name of a provider.
      type: string
      minLength: 1
      maxLength: 63
      pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
      examples: [quickstart]
    WorkspaceName:
      description: The name of an organization or of a workspace within one.
      type: string
      minLength: 1
      maxLength: 63
      pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$'
      examples: [shop]

    # Problems.
    Problem:
      description: The properties of every problem.
      type: object
      required: [type, title, status, detail, instance, code]
      properties:
        type: { description: 'A URI that ends with the code in kebab case.', type: string, format: uri }
        title: { description: 'A short title, which is always the same for a code.', type: string }
        status: { description: 'The status of the response.', type: integer, format: int32, minimum: 400, maximum: 599 }
        detail: { description: 'An explanation of this occurrence.', type: string }
        instance: { description: 'The path of the request.', type: string, format: uri-reference }
        code: { description: 'The code of the problem.', type: string }

    # Signing in.
    SignInAttempt:
      description: The beginning of a sign-in.
      type: object
      required: [authorizationURL, state, verifier, nonce]
      properties:
        authorizationURL: { description: 'The page of the issuer.', type: string }
        state: { description: 'The issuer sends it back. With another value, the caller must ignore the code.', type: string }
        verifier: { description: 'The PKCE verifier, for `CompleteSignIn`.', type: string }
        nonce: { description: 'Ties the token to this attempt, for `CompleteSignIn`.', type: string }
    SignInCode:
      description: The code of the issuer, with the values of its attempt.
      type: object
      additionalProperties: false
      required: [code, verifier, nonce]
      properties:
        code: { type: string, minLength: 1, maxLength: 4096 }
        verifier: { type: string, minLength: 43, maxLength: 128 }
        nonce: { type: string, minLength: 1, maxLength: 128 }
    SignInRenewal:
      description: The refresh token of a session.
      type: object
      additionalProperties: false
      required: [refreshToken]
      properties:
        refreshToken: { type: string, minLength: 1, maxLength: 8192 }
    Session:
      description: The tokens of a user.
      type: object
      required: [token, expiresIn, user]
      properties:
        token: { description: 'The bearer token for the other operations.', type: string }
        expiresIn: { description: 'Seconds until it expires.', type: integer, format: int64, minimum: 0 }
        refreshToken: { description: 'For `RenewSignIn`, if the issuer has sent one.', type: string }
        user: { description: 'A name to show to the user.', type: string }

    # Workspaces.
    WorkspaceList:
      description: The workspaces of the caller.
      type: object
      required: [items, complete]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Workspace' } }
        complete: { description: 'False if some workspaces are unavailable, or if there are too many to ask about all; name an organization then.', type: boolean }
    Workspace:
      description: A workspace that the caller may enter.
      type: object
      required: [org, name]
      properties:
        org: { $ref: '#/components/schemas/WorkspaceName' }
        name: { $ref: '#/components/schemas/WorkspaceName' }

    # The catalogue.
    ProviderList:
      description: The catalogue, sorted by name.
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Provider' } }
    Provider:
      description: An entry of the catalogue.
      type: object
      required: [name, displayName, ready, hasUI, hasBackend, dependencies, permissionClaims]
      properties:
        name: { $ref: '#/components/schemas/ProviderName' }
        displayName: { type: string }
        description: { type: string }
        vendor: { type: string }
        version: { description: 'The version that the provider last reported, or else that of its catalogue entry.', type: string }
        category: { description: 'The group of the portal that shows the provider.', type: string }
        iconURL: { type: string }
        ready: { description: 'Whether the provider has valid addresses and is alive.', type: boolean }
        notReadyReason: { description: 'Why it is not ready.', type: string }
        hasUI: { description: 'Whether the provider has a user interface.', type: boolean }
        hasBackend: { description: 'Whether the provider has a backend.', type: boolean }
        builtinRoute: { description: 'The page of the portal that takes the place of the user interface.', type: string }
        children:
          description: Further pages that the portal links to.
          type: array
          items: { $ref: '#/components/schemas/ProviderPage' }
        dependencies:
          description: Providers that a workspace has to enable first.
          type: array
          items: { $ref: '#/components/schemas/ProviderName' }
        apiExport: { description: 'The API that workspaces can enable. Some providers have none.', type: string }
        permissionClaims:
          description: The permissions that the provider asks for in each workspace.
          type: array
          items: { $ref: '#/components/schemas/PermissionClaim' }
        claimsDigest: { description: 'Changes with `permissionClaims`. For `X-Kedge-Reviewed`.', type: string }
    ProviderPage:
      description: A page of a provider.
      type: object
      required: [displayName, builtinRoute]
      properties:
        displayName: { type: string }
        builtinRoute: { type: string }
    PermissionClaim:
      description: A kind of object that the provider wants to access in the workspace, and how.
      type: object
      required: [group, resource, verbs]
      properties:
        group: { description: 'The API group; empty for the core group.', type: string }
        resource: { type: string, examples: [configmaps] }
        verbs: { type: array, items: { type: string }, examples: [[get, list, watch]] }
    Heartbeat:
      description: The state of a provider.
      type: object
      additionalProperties: false
      properties:
        version: { description: 'The running version.', type: string, maxLength: 64 }
        status: { description: 'A word or sentence for administrators.', type: string, maxLength: 256 }
    HeartbeatReceipt:
      description: Confirms a heartbeat.
      type: object
      required: [status]
      properties:
        status: { const: ok }

    # Enabling and disabling.
    EnableRequest:
      description: The permissions that the provider gets.
      type: object
      additionalProperties: false
      properties:
        acceptedClaims:
          description: Claims of the provider that the caller accepts.
          type: array
          maxItems: 256
          default: []
          items: { $ref: '#/components/schemas/AcceptedClaim' }
    AcceptedClaim:
      description: A claim, without its verbs. They are always those that the provider declares.
      type: object
      additionalProperties: false
      required: [resource]
      properties:
        group: { description: 'The API group; empty for the core group.', type: string, maxLength: 253, default: '' }
        resource: { type: string, minLength: 1, maxLength: 63 }
    EnabledProviderList:
      description: The providers that a workspace uses, sorted by name.
      type: object
      required: [items, mayEnable, mayDisable, usable]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/EnabledProvider' } }
        mayEnable: { description: 'Whether the caller may enable providers in this workspace.', type: boolean }
        mayDisable: { description: 'Whether the caller may disable all providers in this workspace.', type: boolean }
        usable:
          description: The providers whose pages, backends and tools the caller may use here. One with an API must be enabled.
          type: array
          items: { $ref: '#/components/schemas/ProviderName' }
        changeable:
          description: The providers in `items` whose permissions the caller may change.
          type: array
          items: { $ref: '#/components/schemas/ProviderName' }
        removable:
          description: The providers in `items` that the caller may disable.
          type: array
          items: { $ref: '#/components/schemas/ProviderName' }
    EnabledProvider:
      description: A provider in a workspace.
      type: object
      required: [provider, bindingName, state, acceptedClaims, rejectedClaims, undecidedClaims]
      properties:
        provider: { $ref: '#/components/schemas/ProviderName' }
        bindingName: { description: 'The name of the APIBinding.', type: string }
        state: { $ref: '#/components/schemas/EnablementState' }
        message: { description: 'What is being waited for, or what is wrong.', type: string }
        acceptedClaims:
          description: Permissions that the provider has, with the verbs that were accepted.
          type: array
          items: { $ref: '#/components/schemas/PermissionClaim' }
        rejectedClaims:
          description: Permissions that the provider asks for and does not have, including the undecided ones.
          type: array
          items: { $ref: '#/components/schemas/PermissionClaim' }
        undecidedClaims:
          description: Permissions without a decision, such as those that the provider has added or widened since.
          type: array
          items: { $ref: '#/components/schemas/PermissionClaim' }
        decisionsDigest: { description: 'Changes with the three lists of claims. For `X-Kedge-Reviewed`.', type: string }
    EnablementState:
      description: >-
        `enabled`: the API can be used. `enabling`: it soon can. `disabling`: its objects are being deleted.
        `broken`: the provider has removed the API, or the workspace has other kinds with its names.
      type: string
      enum: [enabled, enabling, disabling, broken]

    # Pages and tools.
    PageToken:
      description: A token for the header field `X-Kedge-Page-Token`.
      type: object
      required: [token, expiresIn]
      properties:
        token: { type: string }
        expiresIn: { description: 'Seconds until the token expires.', type: integer, format: int64, minimum: 1 }
    McpServer:
      description: '`default` has all tools. `read-only` has those that their providers mark with `readOnlyHint`.'
      type: string
      enum: [default, read-only]
    ResourceMetadata:
      description: The metadata of a protected resource.
      type: object
      required: [resource, authorization_servers, bearer_methods_supported]
      properties:
        resource: { description: 'The address of the resource.', type: string }
        authorization_servers: { description: 'The issuer.', type: array, items: { type: string } }
        bearer_methods_supported: { type: array, items: { type: string } }
        scopes_supported: { type: array, items: { type: string } }

    # The portal.
    User:
      description: A user, as the control plane knows it.
      type: object
      required: [name, groups]
      properties:
        name: { description: 'With the prefix, if there is one.', type: string }
        groups: { description: 'With their prefix.', type: array, items: { type: string } }
    KindList:
      description: The kinds of a provider.
      type: object
      required: [items]
      properties:
        items:
          description: Sorted plural names with their groups, as `kubectl` takes them.
          type: array
          items: { type: string }
          examples: [[greetings.example.com]]
    Cluster:
      description: How `kubectl` reaches a workspace.
      type: object
      required: [id]
      properties:
        id: { description: 'The server is `/clusters/<id>` at the hub.', type: string }
        authority:
          description: The `certificate-authority-data` of the hub's public address, if it has a private authority.
          type: string
        login: { $ref: '#/components/schemas/Login' }
    Login:
      description: A public OpenID Connect client, with which a credential plugin gets tokens.
      type: object
      required: [issuer, client, scopes]
      properties:
        issuer: { type: string }
        client: { type: string }
        scopes: { type: array, items: { type: string } }
    ObjectCounts:
      description: The objects of a provider in a workspace.
      type: object
      required: [items]
      properties:
        items:
          description: One item for each kind that the workspace has from the provider, sorted by name.
          type: array
          items: { $ref: '#/components/schemas/KindCount' }
    KindCount:
      description: The objects of one kind, in all namespaces.
      type: object
      required: [kind]
      properties:
        kind:
          description: The plural name with its group, as `kubectl` takes it.
          type: string
          examples: [greetings.example.com]
        count:
          description: It is absent if the kind cannot be listed, and so may have any number of objects.
          type: integer
          format: int64
          minimum: 0
