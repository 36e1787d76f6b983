openapi: 3.1.0
info:
  title: Hub inventory
  version: 1.0.0
  summary: Tells users of the hub what disabling a provider would delete.
  description: The hub serves these operations next to those of `hub-v2`, with the same tokens and problems.
  license: { name: MIT OR Apache-2.0, identifier: MIT OR Apache-2.0 }
servers: [{ url: / }]
security: [{ bearer: [] }]
tags:
  - { name: inventory, description: 'The objects in a workspace.' }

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
        means: The workspace does not exist, or the caller may not disable the provider there.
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
    parameter: { name: not_a_member, org: not_a_member, ws: not_a_member }
    timeout: internal
    panic: internal
    answer: internal
  violations: { into: detail, form: sentences }

paths:
  /api/inventory/orgs/{org}/workspaces/{ws}/providers/{name}:
    get:
      operationId: CountObjects
      tags: [inventory]
      summary: Counts the objects that disabling a provider would delete.
      description: The caller needs the right to disable the provider, and none on its kinds.
      parameters:
        - { name: org, in: path, required: true, description: The organization., schema: { type: string } }
        - { name: ws, in: path, required: true, description: The workspace within it., schema: { type: string } }
        - { name: name, in: path, required: true, description: The provider., schema: { type: string } }
      responses:
        '200':
          description: The numbers of objects. A provider that is not enabled has no kinds.
          content: { application/json: { schema: { $ref: '#/components/schemas/ObjectCounts' } } }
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
