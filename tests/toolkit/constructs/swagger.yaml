# Each operation has something that OpenAPI 3.0 writes differently.
swagger: 2.0
info: { title: Kennel, version: 1.0.0 }
schemes: [http, https]
host: kennel.example
basePath: /v1
consumes: [application/vnd.kennel+json]
produces: [application/vnd.kennel+json]
securityDefinitions:
  service: { type: oauth2, flow: application, tokenUrl: 'https://kennel.example/token', scopes: {} }
paths:
  /lists/{ids}:
    get:
      operationId: lists
      parameters:
        - { name: ids, in: path, required: true, type: array, items: { type: string } }
        - { name: commas, in: query, required: true, type: array, items: { type: string } }
        - { name: spaces, in: query, required: true, type: array, items: { type: string }, collectionFormat: ssv }
        - { name: pipes, in: query, required: true, type: array, items: { type: string }, collectionFormat: pipes }
        - { name: many, in: query, required: true, type: array, items: { type: string }, collectionFormat: multi }
        - { name: tags, in: header, required: true, type: array, items: { type: string } }
      responses: { 204: { description: Done. } }
  /forms:
    parameters: [{ $ref: '#/parameters/commas' }]
    post:
      operationId: form
      parameters:
        - { name: pipes, in: formData, required: true, type: array, items: { type: string }, collectionFormat: pipes }
        - { name: many, in: formData, required: true, type: array, items: { type: string }, collectionFormat: multi }
      responses: { 204: { description: Done. } }
  /photos:
    post:
      operationId: upload
      consumes: [application/x-www-form-urlencoded, multipart/form-data]
      parameters:
        - { name: photo, in: formData, required: true, type: file }
        - { name: many, in: formData, required: true, type: array, items: { type: string }, collectionFormat: multi }
      responses: { 204: { description: Done. } }
    get:
      operationId: download
      produces: [image/png]
      responses:
        200: { description: The photo., schema: { type: file } }
        404: { $ref: '#/responses/Missing' }
  /pets:
    parameters: [{ $ref: '#/parameters/pet' }]
    post:
      operationId: inherits
      responses: { 200: { $ref: '#/responses/Pets' } }
    put:
      operationId: replaces
      consumes: [application/merge-patch+json]
      produces: [application/json]
      responses: { 200: { $ref: '#/responses/Pets' } }
    patch:
      operationId: clears
      consumes: []
      produces: []
      responses: { 200: { $ref: '#/responses/Pets' } }
parameters:
  commas: { name: commas, in: formData, required: true, type: array, items: { type: string } }
  pet: { name: pet, in: body, required: true, schema: { $ref: '#/definitions/Pet' } }
responses:
  Pets: { description: All pets., schema: { type: array, items: { $ref: '#/definitions/Pet' } } }
  Missing:
    description: There is no photo.
    schema: { $ref: '#/definitions/Message' }
definitions:
  Message: { type: object, required: [text], properties: { text: { type: string } } }
  Pet:
    type: object
    discriminator: kind
    required: [kind]
    properties: { kind: { type: string } }
  Dog:
    allOf:
      - $ref: '#/definitions/Pet'
      - required: [owner, note]
        properties:
          owner: { type: string, x-nullable: true }
          note: { $ref: '#/definitions/Message', x-nullable: true }
  Cat:
    x-ms-discriminator-value: cat
    allOf:
      - $ref: '#/definitions/Pet'
      - required: [owner]
        properties: { owner: { type: string } }
