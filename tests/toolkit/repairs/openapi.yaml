# Each loss here has an action. The tests also read this as OpenAPI 3.0.
openapi: 3.1.0
info: { title: Kilns, version: 1.0.0 }
paths:
  /nested/{id}:
    parameters:
      - { name: id, in: path, required: true, schema: { $ref: '#/components/schemas/Grid' } }
      - { name: id, in: query, schema: { type: integer } }
    get:
      parameters:
        - $ref: '#/components/parameters/Grid'
        - { name: "it's `odd`", in: query, content: { application/xml: {} } }
      responses: { '204': { description: Done. } }
    delete: { responses: { '204': { description: Done. } } }
  /media:
    get:
      responses:
        '200': { description: A., content: { text/xml: { schema: { $ref: '#/components/schemas/Any' } } } }
    put:
      requestBody: { content: { json: {} } }
      responses: { '204': { description: Done. } }
  /broken:
    get:
      responses: { '204': { description: Done. }, '404': { $ref: '#/components/responses/Indirect' } }
    put:
      requestBody: { $ref: '#/components/requestBodies/Gone' }
      responses: { '204': { description: Done. }, '404': { $ref: '#/components/responses/Indirect' } }
  /failing:
    get: { responses: { '404': { description: Missing. } } }
    head: { responses: { '404': { description: Missing. } } }
  /parts:
    put:
      requestBody:
        content:
          application/json: { schema: { $ref: '#/components/schemas/Source' } }
          multipart/form-data: { schema: { $ref: '#/components/schemas/Source' } }
      responses: { '204': { description: Done. } }
    post:
      requestBody:
        content:
          multipart/form-data:
            schema:
              allOf: [{ $ref: '#/components/schemas/Source' }]
              properties:
                photos: { type: array, items: { type: string, contentEncoding: binary } }
                logo: { anyOf: [{ type: string, contentEncoding: binary }, { type: string }] }
                icon: { $ref: '#/components/schemas/FileOrId' }
      responses: { '204': { description: Done. } }
  /kiln:
    get:
      responses:
        '200':
          description: A.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Kiln' }
              example: '{"screens": [{"id": 1, "name": "front"}], "empty": {"a": 1, "b": 2}}'
components:
  parameters:
    Grid: { name: grid, in: query, required: true, schema: { $ref: '#/components/schemas/Grid' } }
  responses:
    Indirect: { $ref: '#/components/responses/Gone' }
  schemas:
    Any: {}
    Grid: { type: array, items: { type: array, items: { type: integer } } }
    FileOrId: { anyOf: [{ type: string, format: binary }, { type: string }] }
    Source:
      oneOf:
        - required: [kind, file]
          properties: { kind: { enum: [file] }, file: { type: string, contentEncoding: binary } }
        - required: [kind, url]
          properties: { kind: { enum: [url] }, url: { type: string, description: A `URL`. } }
    Move: { properties: { shelf: {} }, required: [shelve, rack], additionalProperties: false }
    Entity:
      required: ['@odata.type']
      properties: { '@odata.type': { type: string } }
      discriminator: { propertyName: '@odata.type' }
    Kiln:
      allOf: [{ $ref: '#/components/schemas/Entity' }]
      required: ['@odata.type']
      properties:
        owner: { $ref: '#/components/schemas/Unwritten' }
        empty: { properties: { a: { writeOnly: true }, b: { writeOnly: true } } }
        screens:
          type: array
          writeOnly: true
          items: { properties: { id: {}, name: { type: string, writeOnly: true } } }
