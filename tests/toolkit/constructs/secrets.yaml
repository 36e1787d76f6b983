# Secrets in types that show them: `Pin` and `Login` are replaced, and an inline password is a `String`.
openapi: 3.1.0
info: { title: Secrets, version: 1.0.0 }
paths:
  /pin:
    put:
      operationId: setPin
      parameters:
        - { name: earlier, in: query, schema: &pins { type: array, items: &pin { $ref: '#/components/schemas/Pin' } } }
        - { name: note, in: query, schema: { type: string } }
      requestBody: { content: { application/json: { schema: *pin } } }
      responses:
        '200': { description: Set., content: { application/json: { schema: *pins } } }
        '201':
          description: Created.
          headers: { X-Pin: { required: true, schema: *pin } }
          content: { text/plain: { schema: &password { type: string, format: password } } }
        '409': { description: Taken., content: { application/json: { schema: &login { $ref: '#/components/schemas/Login' } } } }
        '410':
          description: Used before.
          content:
            application/problem+json:
              schema: { type: object, required: [code, pins], properties: { code: { const: used }, pins: *pins } }
  /upload:
    post:
      operationId: upload
      requestBody:
        required: true
        content:
          application/json: { schema: *pin }
          text/plain: { schema: { type: string } }
          multipart/form-data:
            schema: { type: object, required: [type], properties: { type: { type: string }, pins: *pins, word: *password } }
      responses:
        '200': { description: Stored., content: { application/json: { schema: { $ref: '#/components/schemas/Vault' } } } }
components:
  schemas:
    Pin: { type: string, x-counterpart: { secret: true } }
    Code: { type: integer, x-counterpart: { secret: true } }
    Login: { type: object, properties: { word: *password } }
    Key: { oneOf: [*pin, { type: integer }] }
    Few: { type: array, maxItems: 2, items: *pin }
    Pair: { type: array, minItems: 1, prefixItems: [*pin, *password], items: *pin }
    Vault:
      type: object
      properties:
        note: { type: string }
        list: *pins
        map: { type: object, additionalProperties: *pins }
        words: { type: array, items: *password }
        codes: { type: array, items: { $ref: '#/components/schemas/Code' } }
        login: *login
        key: { $ref: '#/components/schemas/Key' }
        few: { $ref: '#/components/schemas/Few' }
        pair: { $ref: '#/components/schemas/Pair' }
      additionalProperties: *pin
