openapi: 3.1.0
info: { title: Gateway, version: 1.0.0 }
x-counterpart:
  notation: 1
  problems:
    schema:
      type: object
      required: [code, detail, instance]
      properties: { code: { type: string }, detail: { type: string }, instance: { type: string } }
    everywhere: [invalid, internal, timeout]
    codes:
      invalid: { status: 400 }
      unauthenticated: { status: 401 }
      no_backend: { status: 404 }
      internal: { status: 500 }
      timeout: { status: 503 }
  faults: { unauthenticated: unauthenticated, parameter: { '*': invalid }, timeout: timeout, panic: internal, answer: internal }
paths:
  /backends/{name}/{path}:
    get:
      operationId: Proxy
      tags: [backends]
      security: [{ bearer: [] }]
      parameters: [{ $ref: '#/components/parameters/Name' }, { $ref: '#/components/parameters/Rest' }]
      responses: { '101': { description: An upgrade. }, '200': { description: The response of the backend. } }
      x-counterpart: { pass-through: { rest: path, methods: any }, problems: [unauthenticated, no_backend] }
  /backends/{name}/health:
    get:
      operationId: GetHealth
      tags: [backends]
      parameters: [{ $ref: '#/components/parameters/Name' }]
      responses: { '204': { description: Healthy. } }
  # Axum cannot have this route next to a wildcard. The name of the request is also one of the runtime.
  /backends/{name}/{version}/original:
    delete:
      operationId: Original
      tags: [backends]
      parameters:
        - { $ref: '#/components/parameters/Name' }
        - { name: version, in: path, required: true, schema: { type: string } }
      responses: { '204': { description: Deleted. } }
  /backends/{name}/static/{path}:
    get:
      operationId: GetAsset
      tags: [files]
      parameters: [{ $ref: '#/components/parameters/Name' }, { $ref: '#/components/parameters/Rest' }]
      responses: { '200': { description: The file. } }
      x-counterpart: { pass-through: { rest: path } }
  /files/{path}:
    get:
      operationId: GetFile
      tags: [files]
      parameters: [{ $ref: '#/components/parameters/Rest' }]
      responses: { '200': { description: The file. } }
      x-counterpart: { pass-through: { rest: path } }
components:
  securitySchemes:
    bearer: { type: http, scheme: bearer }
  parameters:
    Name: { name: name, in: path, required: true, schema: { type: string, maxLength: 8 } }
    Rest: { name: path, in: path, required: true, schema: { type: string } }
