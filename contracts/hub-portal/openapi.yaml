openapi: 3.1.0
info:
  title: Hub portal
  version: 1.0.0
  summary: Tells users of the hub what role bindings and `kubectl` need.
  description: The hub serves these operations next to those of `hub-v2`, with the same tokens and problems.
  license: { name: MIT OR Apache-2.0, identifier: MIT OR Apache-2.0 }
servers: [{ url: / }]
security: [{ bearer: [] }]
tags:
  - { name: portal, description: 'Names of users, kinds and clusters.' }

x-counterpart:
  notation: 1
  problems:
    discriminator: code
    type-base: https://errors.example.com/
    media-type: application/problem+json
    schema: { $ref: '#/components/schemas/Problem' }
    everywhere: [internal]
    codes:
      unauthenticated:
        status: 401
        title: Not authenticated
        means: The bearer token of the request is missing or invalid.
        effect: none
      internal:
        status: 500
        title: Internal error
        means: The server failed. The reason is in its log.
        effect: unknown
      control_plane_unavailable:
        status: 503
        title: Control plane unavailable
        means: The control plane does not respond.
        effect: none
        retry: { when: same-request, after: PT2S, at-most: 5 }
        headers: { Retry-After: { required: true, schema: { const: '2' } } }
      not_a_member:
        status: 403
        title: Not a member
        means: The workspace does not exist, or the caller may not enter it.
        effect: none
      provider_not_found:
        status: 404
        title: No such provider
        means: The catalogue has no provider with this name.
        effect: none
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
  outside:
    no-path: route_not_found
    no-method: method_not_allowed
  faults:
    unauthenticated: unauthenticated
    parameter: { name: provider_not_found, org: not_a_member, ws: not_a_member }
    timeout: internal
    panic: internal
    answer: internal
  violations: { into: detail, form: sentences }

paths:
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
      parameters: [{ name: name, in: path, required: true, description: The provider., schema: { type: string } }]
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
        - { name: org, in: path, required: true, description: The organization., schema: { type: string } }
        - { name: ws, in: path, required: true, description: The workspace within it., schema: { type: string } }
      responses:
        '200':
          description: The logical cluster of the workspace.
          content: { application/json: { schema: { $ref: '#/components/schemas/Cluster' } } }
      x-counterpart: { problems: [unauthenticated, not_a_member, control_plane_unavailable] }

components:
  securitySchemes:
    bearer:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: A token of the platform's identity provider.

  schemas:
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
