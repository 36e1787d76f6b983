openapi: 3.0.3
info: { title: Pets, version: 1.0.0 }
servers: [{ url: 'https://{region}.example.com', variables: { region: { default: eu, enum: [eu, us] } } }]
security: [{ oauth: [read] }]
paths:
  /pets/{id}:
    servers: [{ url: 'https://pets.example.com' }]
    parameters: [{ $ref: '#/components/parameters/Id' }]
    x-oai-additionalOperations:
      QUERY: { parameters: [{ name: q, in: query, schema: { type: string } }], responses: { '204': { description: Done. } } }
    put:
      operationId: putPet
      deprecated: true
      servers: [{ url: 'https://write.example.com' }]
      security: [{ key: [], bearer: [] }, { oidc: [write] }]
      parameters:
        - { name: q, in: query, deprecated: true, allowEmptyValue: true, allowReserved: true, schema: { type: string, minLength: 2, maxLength: 9, pattern: '^a', default: ab } }
        - { name: ids, in: query, style: pipeDelimited, explode: false, schema: { type: array, minItems: 1, maxItems: 5, uniqueItems: true, items: { type: integer, enum: [1, 3] } } }
        - { name: filter, in: cookie, content: { application/json: { schema: { type: object, minProperties: 1, maxProperties: 3 } } } }
      requestBody: { $ref: '#/components/requestBodies/Pet' }
      callbacks: { done: { $ref: '#/components/callbacks/Done' } }
      responses:
        '200': { $ref: '#/components/responses/Pet' }
        4XX: { description: Refused. }
    get: { responses: { '204': { description: Done. } } }
    post: { responses: { '204': { description: Done. } } }
    patch: { responses: { '204': { description: Done. } } }
    delete: { responses: { '204': { description: Done. } } }
    head: { responses: { '204': { description: Done. } } }
    options: { responses: { '204': { description: Done. } } }
    trace: { responses: { '204': { description: Done. } } }
components:
  parameters:
    Id: { name: id, in: path, required: true, style: label, schema: { type: integer, format: int32 } }
  headers:
    Left: { required: true, deprecated: true, explode: true, schema: { type: integer } }
  links:
    Next: { operationId: putPet, parameters: { id: $response.body }, requestBody: $request.body, server: { url: 'https://next.example.com' } }
  callbacks:
    Done: { '{$request.query.q}': { post: { responses: { '204': { description: Done. } } } } }
  requestBodies:
    Pet:
      required: true
      content:
        application/json: { schema: { $ref: '#/components/schemas/Pet' } }
        multipart/form-data:
          schema: { type: object, properties: { photo: { type: string, format: binary } } }
          encoding: { photo: { contentType: image/png, headers: { X-Size: { schema: { type: integer } } } } }
        application/x-www-form-urlencoded:
          schema: { type: object, properties: { labels: { type: array, items: { type: string } } } }
          encoding: { labels: { style: spaceDelimited, explode: false, allowReserved: true } }
  responses:
    Pet:
      description: The pet.
      headers: { X-Left: { $ref: '#/components/headers/Left' } }
      links: { next: { $ref: '#/components/links/Next' }, self: { operationRef: '#/paths/~1pets~1{id}/get' } }
      content: { application/xml: { schema: { $ref: '#/components/schemas/Dog' } } }
  schemas:
    Pet:
      oneOf: [{ $ref: '#/components/schemas/Cat' }, { $ref: '#/components/schemas/Dog' }]
      discriminator: { propertyName: kind, mapping: { cat: '#/components/schemas/Cat' } }
    Cat:
      type: object
      deprecated: true
      required: [kind]
      additionalProperties: false
      properties:
        kind: { type: string }
        weight: { type: number, nullable: true, minimum: 1, maximum: 9, exclusiveMinimum: true, exclusiveMaximum: true, multipleOf: 2 }
        chip: { writeOnly: true, anyOf: [{ type: string }, { type: integer }], not: { enum: [0] } }
        friend: { $ref: '#/components/schemas/Dog', maxProperties: 5 }
    Dog:
      xml: { name: dog, namespace: 'urn:pets', prefix: p }
      allOf:
        - { type: object, required: [kind], properties: { kind: { type: string, xml: { attribute: true } } } }
        - { properties: { id: { type: integer, readOnly: true }, toys: { type: array, items: { type: string }, xml: { wrapped: true } } } }
  securitySchemes:
    key: { type: apiKey, in: header, name: X-Key }
    bearer: { type: http, scheme: bearer, bearerFormat: JWT }
    oidc: { type: openIdConnect, openIdConnectUrl: 'https://example.com/o' }
    oauth:
      type: oauth2
      flows:
        implicit: { authorizationUrl: 'https://example.com/a', scopes: { read: Read. } }
        password: { tokenUrl: 'https://example.com/t', refreshUrl: 'https://example.com/r', scopes: {} }
        clientCredentials: { tokenUrl: 'https://example.com/t', scopes: {} }
        authorizationCode: { authorizationUrl: 'https://example.com/a', tokenUrl: 'https://example.com/t', scopes: {} }
