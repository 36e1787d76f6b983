# API keys next to parameters that take any name. Each operation responds with what its handler got.
openapi: 3.1.0
info: { title: Keys, version: 1.0.0 }
security: [{ query: [] }, { cookie: [] }, { header: [] }]
paths:
  /items:
    get:
      operationId: Find
      parameters:
        - { name: filter, in: query, schema: &texts { type: object, additionalProperties: { type: string } } }
        - { name: settings, in: cookie, schema: *texts }
        - { name: X-Labels, in: header, explode: true, schema: *texts }
      responses: &responses
        '200': { description: The input., content: { application/json: { schema: {} } } }
        '400': { description: Invalid. }
        '401': { description: Unknown. }
    delete:
      operationId: Clear
      parameters:
        - { name: sizes, in: query, required: true, schema: { type: object, additionalProperties: { type: integer } } }
      responses: *responses
components:
  securitySchemes:
    query: { type: apiKey, in: query, name: key }
    cookie: { type: apiKey, in: cookie, name: session }
    header: { type: apiKey, in: header, name: X-Key }
