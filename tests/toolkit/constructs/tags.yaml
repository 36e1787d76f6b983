# Operations whose tags share types, problems and errors, for the features of an SDK.
openapi: 3.1.0
info: { title: Zoo, version: 1.0.0 }
paths:
  /pets:
    get:
      operationId: listPets
      tags: [pets]
      responses:
        '200': { description: Pets., content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Pet' } } } } }
        '409': &locked
          description: Locked.
          content:
            application/problem+json:
              schema:
                oneOf:
                  - { required: [code, by], properties: { code: { const: locked }, by: { $ref: '#/components/schemas/Keeper' } } }
                  - { required: [code], properties: { code: { const: closed } } }
    put:
      operationId: lendPet
      tags: [Pets, client]
      parameters:
        - { name: to, in: query, required: true, schema: { type: string, format: uuid } }
        - { name: from, in: query, required: true, schema: { type: string, format: uuid } }
      responses:
        '204': { description: Lent. }
        '404': { description: There is no such pet. }
        '409': *locked
  /baths:
    post:
      operationId: bathe
      tags: [Care & Feeding]
      responses:
        '202': { description: Begun., content: &bath { application/json: { schema: { $ref: '#/components/schemas/Bath' } } } }
      x-counterpart:
        operation:
          status: 202
          id: /id
          poll: { operation: getBath, parameter: id, every: PT1S }
          running: { at: /running, is: true }
          wait: PT3S
  /api/v2/baths.json/{id}:
    get:
      operationId: getBath
      tags: [浴室]
      parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
      responses:
        '200': { description: The bath., content: *bath }
  /:
    delete:
      operationId: close
      responses:
        '204': { description: Closed. }
webhooks:
  born:
    post:
      operationId: born
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Birth' } } } }
      responses:
        '204': { description: Noted. }
components:
  schemas:
    Keeper: { type: object, required: [name], properties: { name: { type: string } } }
    Pet: { type: object, properties: { keeper: { $ref: '#/components/schemas/Keeper' }, mother: { $ref: '#/components/schemas/Pet' } } }
    Birth: { type: object, properties: { pet: { $ref: '#/components/schemas/Pet' } } }
    Bath: { type: object, required: [id, running], properties: { id: { type: string }, running: { type: boolean } } }
    Option: { type: object, properties: { bath: { $ref: '#/components/schemas/Bath' } } }
