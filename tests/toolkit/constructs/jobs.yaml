# Schemas that differ between requests and responses, or between the two sides of a connection.
openapi: 3.0.3
info: { title: Jobs, version: 1.0.0 }
paths:
  /jobs/{id}:
    get:
      operationId: getJob
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      responses:
        '200': { description: The job., content: { application/json: { schema: { $ref: '#/components/schemas/Job' } } } }
  /jobs/{id}:log:
    get:
      operationId: getLog
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      responses:
        '200':
          description: The log, with header fields that the server also sets by itself.
          headers:
            Content-Length: { schema: { type: integer } }
            Set-Cookie: { schema: { type: array, items: { type: string } } }
            X-Request-Id: { required: true, schema: { type: string } }
          content: { application/json: { schema: { type: string } } }
  /steps:
    post:
      operationId: addStep
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Step' } } } }
      responses:
        '200': { description: The step., content: { application/json: { schema: { $ref: '#/components/schemas/Step' } } } }
  /fetches:
    post:
      operationId: addFetch
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Fetch' } } } }
      responses: { '204': { description: Done. } }
  /users:
    post:
      operationId: addUser
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
      responses:
        '201': { description: The user., content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
components:
  schemas:
    Job: { oneOf: [{ $ref: '#/components/schemas/Failed' }, { $ref: '#/components/schemas/Finished' }] }
    Failed: { type: object, required: [error], properties: { error: { type: string } } }
    Finished: { type: object, properties: { size: { type: integer } } }
    Step:
      oneOf: [{ $ref: '#/components/schemas/Fetch' }, { $ref: '#/components/schemas/Wait' }]
      discriminator: { propertyName: kind }
    Fetch: { type: object, required: [kind, from], properties: { kind: { type: string }, from: { type: string } } }
    Wait: { type: object, required: [kind], properties: { kind: { type: string }, seconds: { type: integer } } }
    User:
      type: object
      additionalProperties: false
      required: [id, name, password]
      properties:
        id: { type: integer, readOnly: true }
        name: { allOf: [{ $ref: '#/components/schemas/Name' }, { nullable: true }] }
        password: { type: string, writeOnly: true }
        manager: { $ref: '#/components/schemas/User' }
    Name: { type: string }
