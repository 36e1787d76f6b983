openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
security: [{ login: [] }]
paths:
  /users:
    post:
      operationId: addUser
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
      responses:
        '204': { description: Added. }
        '409': { $ref: '#/components/responses/Failed' }
      callbacks:
        verified: { $ref: '#/components/callbacks/Verified' }
webhooks:
  user added:
    post:
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
      responses:
        '200': { description: Stored., content: { text/plain: { schema: { type: string } } } }
        '403': { $ref: '#/components/responses/Failed' }
        '409':
          description: Seen before.
          content: { application/json: { schema: { type: object, required: [code], properties: { code: { const: duplicate } } } } }
components:
  securitySchemes:
    login: { type: http, scheme: basic }
    notifications: { type: http, scheme: bearer }
  responses:
    Failed: { description: Failed., content: { application/json: { schema: { $ref: '#/components/schemas/Error' } } } }
  callbacks:
    Verified:
      '{$request.body#/url}':
        put:
          tags: [checks]
          security: [{ notifications: [] }]
          parameters: [{ name: attempt, in: query, schema: { type: [integer, 'null'] } }]
          responses: { '204': { description: Stored. }, '401': { description: Unknown token. } }
  schemas:
    Error: { type: object, required: [message], properties: { message: { type: string } } }
    User:
      type: object
      required: [id, name, password]
      properties:
        id: { type: integer, readOnly: true }
        name: { type: string, minLength: 1 }
        password: { type: string, writeOnly: true }
