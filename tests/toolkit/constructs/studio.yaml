# Typed events, servers of single operations, and deprecations.
openapi: 3.2.0
info: { title: Studio, version: 1.0.0 }
servers: [{ url: 'https://api.studio.example/v1' }, { url: 'https://sandbox.studio.example/v1' }]
paths:
  /progress:
    get:
      operationId: watch
      responses:
        '200':
          description: Each name has its own data.
          content:
            text/event-stream:
              itemSchema:
                oneOf:
                  - properties:
                      event: { const: began }
                      data: { type: string, contentMediaType: application/json, contentSchema: { $ref: '#/components/schemas/Take' } }
                  - oneOf:
                      - properties: { event: { enum: [log, unrecognized] }, data: { type: string } }
                      - properties: { data: { type: integer, maximum: 100 } }
                  - properties: { data: { const: '[DONE]' } }
  /chat:
    get:
      operationId: chat
      responses:
        '200':
          description: One schema, and the end.
          content:
            text/event-stream:
              schema: { oneOf: [{ $ref: '#/components/schemas/Take' }, { type: string, const: '[DONE]' }] }
  /edits:
    get:
      operationId: followEdits
      responses:
        '200':
          description: Several schemas and the end, in a component, as one of two media types.
          content:
            text/event-stream: { schema: { $ref: '#/components/schemas/Edit' } }
            application/x-jsonl: { schema: { $ref: '#/components/schemas/Take' } }
  /files:
    servers: [{ url: 'https://{region}.files.studio.example/', variables: { region: { default: eu } } }]
    post:
      operationId: upload
      responses: { '204': { description: It has the server of its path. } }
    get:
      operationId: listFiles
      servers: [{ url: 'https://mirror.studio.example' }, { url: 'https://api.studio.example/v1/' }]
      responses: { '204': { description: The main server has it too. } }
    delete:
      operationId: deleteFiles
      servers: [{ url: /v2 }]
      responses: { '204': { description: Its server is relative. } }
  /takes:
    post:
      operationId: record
      deprecated: true
      parameters:
        - { name: tape, in: query, deprecated: true, schema: { type: integer, default: 1 } }
        - { name: room, in: query, deprecated: true, required: true, schema: { type: integer } }
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [title]
              properties: { title: { type: string, deprecated: true }, mono: { type: boolean, deprecated: true } }
      responses:
        '200':
          description: The recording.
          content:
            application/json:
              schema: { type: object, required: [reel], properties: { reel: { type: integer, deprecated: true } } }
components:
  securitySchemes:
    key: { type: apiKey, in: header, name: X-Key }
  schemas:
    Take: { type: object, required: [number], properties: { number: { type: integer } } }
    Cut: { type: object, required: [kind], properties: { kind: { const: cut } } }
    Fade: { type: object, required: [kind], properties: { kind: { const: fade } } }
    Edit:
      oneOf: [{ $ref: '#/components/schemas/Cut' }, { $ref: '#/components/schemas/Fade' }, { enum: ['[DONE]'] }]
