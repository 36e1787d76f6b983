# Properties that only one direction has, and the limits of files and form inputs.
openapi: 3.1.0
info: { title: Accounts, version: 1.0.0 }
paths:
  /account:
    put:
      operationId: save
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Account' } } }
      responses:
        '200':
          description: The account.
          content: { application/json: { schema: { $ref: '#/components/schemas/Account' } } }
  /profile:
    post:
      operationId: submit
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              required: [height]
              properties:
                age: { type: [integer, 'null'] }
                public: { type: [boolean, 'null'] }
                height: { type: [number, 'null'] }
          multipart/form-data:
            schema:
              properties:
                pin: { type: string, writeOnly: true }
                photo: &photo { type: string, format: binary, minLength: 2, maxLength: 4 }
                scans: { type: array, items: *photo }
      responses:
        '200': { description: What arrived., content: { text/plain: { schema: { type: string } } } }
  /photo:
    put:
      operationId: upload
      requestBody: { required: true, content: { image/png: { schema: *photo } } }
      responses: { '204': { description: Stored. } }
components:
  schemas:
    Account:
      type: object
      additionalProperties: true
      required: [auth]
      properties:
        auth: { enum: [basic, sso, closed] }
        password: { type: string, writeOnly: true }
        issuer: { type: string }
        closedAt: { type: string, readOnly: true }
        reason: { type: string }
      oneOf: [{ required: [password] }, { required: [issuer] }]
      allOf:
        - if: { properties: { auth: { const: basic } } }
          then: { required: [password] }
        - if: { properties: { auth: { const: closed } } }
          then: { required: [closedAt, reason] }
