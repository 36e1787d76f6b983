# Each kind of call that a client has, and names that collide with those of the client.
openapi: 3.2.0
info: { title: Kennel, version: 1.0.0 }
servers: [{ url: 'https://kennel.example/api/v1' }]
x-counterpart: { notation: 1 }
paths:
  /owners/{owner}/dogs/{id}:
    get:
      operationId: getDog
      security: [{ header: [] }, { token: [] }]
      parameters:
        - { name: zone, in: query, required: true, schema: { type: string } }
        - { name: id, in: path, required: true, schema: { type: integer } }
        - { name: owner, in: path, required: true, schema: { type: string } }
        - { name: limit, in: query, schema: { type: integer, maximum: 9 } }
        - { name: type, in: query, schema: { type: string } }
        - { name: reply, in: query, schema: { type: boolean } }
        - { name: timeout, in: query, schema: { type: integer } }
      responses:
        '200':
          description: The dog.
          headers: { X-Age: { schema: { type: integer } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Dog' } } }
        '404': { description: There is no such dog. }
  /dogs:
    post:
      operationId: addDog
      parameters: [{ name: Idempotency-Key, in: header, required: true, schema: { type: string } }]
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Dog' } } } }
      responses:
        '200': { description: Known., content: { application/json: { schema: { $ref: '#/components/schemas/Dog' } } } }
        '201': { description: Added., content: { application/json: { schema: { $ref: '#/components/schemas/Dog' } } } }
        '409': { description: The name is taken. }
    get:
      operationId: listDogs
      parameters:
        - { name: X-Cursor, in: header, schema: { type: string } }
        - { name: breed, in: query, schema: { type: string } }
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                required: [dogs]
                properties:
                  dogs: { type: array, items: { $ref: '#/components/schemas/Dog' } }
                  next: { type: string }
        '410': { description: The cursor has expired. }
      x-counterpart:
        page: { items: /dogs, next: /next, cursor: { parameter: X-Cursor, position: { type: integer } } }
  /calls:
    post:
      operationId: call
      requestBody: { content: { text/plain: { schema: { type: string } } } }
      responses:
        '200': { description: The answer., content: { text/plain: { schema: { type: string } } } }
  /clones:
    post:
      operationId: clone
      responses: { '204': { description: Done. }, '304': { description: There is one already. } }
  /names:
    get: { operationId: self, responses: { '204': { description: Done. } } }
    put: { operationId: into, responses: { '204': { description: Done. } } }
    post: { operationId: new, responses: { '204': { description: Done. } } }
    patch: { operationId: tryInto, responses: { '204': { description: Done. } } }
    delete: { operationId: withTokenFrom, responses: { '204': { description: Done. } } }
  /photos:
    put:
      operationId: putPhoto
      requestBody: { required: true, content: { image/png: {} } }
      responses: { '204': { description: Stored. } }
    post:
      operationId: postPhoto
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [photo]
              properties: { photo: { type: string, format: binary }, title: { type: string } }
      responses: { '204': { description: Stored. } }
  /barks:
    get:
      operationId: watchBarks
      security: [{ login: [read] }]
      responses:
        '200': { description: Barks., content: { text/event-stream: { schema: { $ref: '#/components/schemas/Dog' } } } }
  /baths:
    post:
      operationId: bathe
      security: [{ login: [read, bathe] }]
      parameters: [{ name: wait, in: query, schema: { type: boolean } }]
      responses:
        '202':
          description: Begun.
          content: { application/json: { schema: { $ref: '#/components/schemas/Bath' } } }
      x-counterpart:
        operation:
          status: 202
          id: /id
          poll: { operation: getBath, parameter: id, every: PT1S }
          running: { at: /running, is: true }
          wait: PT3S
  /baths/{id}:
    get:
      operationId: getBath
      security: [{ login: [read] }]
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      responses:
        '200': { description: The bath., content: { application/json: { schema: { $ref: '#/components/schemas/Bath' } } } }
        '404': { description: There is no such bath. }
webhooks:
  dogAdded:
    post:
      parameters: [{ name: attempt, in: query, schema: { type: integer } }]
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Dog' } } } }
      responses: { '204': { description: Stored. } }
components:
  securitySchemes:
    login:
      type: oauth2
      flows: { clientCredentials: { tokenUrl: /token, scopes: { bathe: '', read: '' } } }
    header: { type: apiKey, in: header, name: X-Key }
    token: { type: http, scheme: bearer }
  schemas:
    Dog: { type: object, required: [name], properties: { name: { type: string } } }
    Bath:
      type: object
      required: [id, running]
      properties: { id: { type: string }, running: { type: boolean } }
