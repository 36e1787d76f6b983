swagger: '2.0'
info: { title: Pets, version: 1.0.0 }
host: pets.example.com
basePath: /v1
schemes: [https, wss]
consumes: [application/json]
produces: [application/json, application/xml]
security: [{ oauth: [read] }]
paths:
  /pets/{id}:
    parameters: [{ $ref: '#/parameters/Id' }]
    put:
      operationId: putPet
      deprecated: true
      schemes: [http]
      security: [{ key: [] }, { basic: [] }]
      parameters:
        - { name: pet, in: body, required: true, schema: { $ref: '#/definitions/Pet' } }
        - { name: q, in: query, type: string, allowEmptyValue: true, minLength: 2, maxLength: 9, pattern: '^a', default: ab }
        - name: ids
          in: query
          type: array
          collectionFormat: tsv
          minItems: 1
          maxItems: 5
          uniqueItems: true
          items: { type: array, collectionFormat: pipes, items: { type: integer, enum: [1, 3] } }
        - { name: X-Size, in: header, type: number, format: float, minimum: 1, maximum: 9, exclusiveMinimum: true, exclusiveMaximum: true, multipleOf: 2 }
      responses:
        '200':
          description: The pet.
          schema: { $ref: '#/definitions/Cat' }
          headers: { X-Left: { type: array, collectionFormat: ssv, items: { type: integer }, default: [1] } }
        default: { $ref: '#/responses/Failure' }
  /photos:
    post:
      consumes: [multipart/form-data]
      produces: [image/png]
      parameters:
        - { name: photo, in: formData, type: file, required: true }
        - { name: labels, in: formData, type: array, items: { type: string }, collectionFormat: multi }
      responses: { '200': { description: The photo., schema: { type: file } } }
parameters:
  Id: { name: id, in: path, required: true, type: integer, format: int32 }
responses:
  Failure: { description: Failed., schema: { type: object, additionalProperties: { type: string }, minProperties: 1, maxProperties: 4 } }
definitions:
  Pet:
    type: object
    discriminator: kind
    required: [kind]
    xml: { name: pet, namespace: 'urn:pets', prefix: p }
    properties:
      kind: { type: string, xml: { attribute: true } }
      id: { type: integer, readOnly: true }
      toys: { type: array, items: { type: string }, xml: { wrapped: true } }
  Cat: { allOf: [{ $ref: '#/definitions/Pet' }, { properties: { lives: { type: integer, default: 9 } } }] }
securityDefinitions:
  basic: { type: basic }
  key: { type: apiKey, in: header, name: X-Key }
  oauth: { type: oauth2, flow: accessCode, authorizationUrl: 'https://example.com/a', tokenUrl: 'https://example.com/t', scopes: { read: Read. } }
