openapi: 3.1.0
info: { title: Notes, version: 1.0.0 }
security: [{ login: [notes] }]
paths:
  /notes/{id}:
    put:
      operationId: PutNote
      parameters:
        - { name: id, in: path, required: true, schema: { type: string } }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Note' } } }
      responses:
        '200':
          description: The note, with its ID in front of the text.
          content: { application/json: { schema: { $ref: '#/components/schemas/Note' } } }
        '400': { description: The request is invalid. }
        '401': { description: The token is invalid. }
        '404': { description: There is no such note. }
  /echo:
    post:
      operationId: Echo
      requestBody:
        required: true
        content: { application/octet-stream: {} }
      responses:
        '200':
          description: The same bytes.
          content: { application/octet-stream: {} }
        '400': { description: The request is invalid. }
        '401': { description: The token is invalid. }
components:
  schemas:
    Note:
      type: object
      required: [text, written]
      properties:
        text: { type: string }
        written: { type: string, format: date-time }
  securitySchemes:
    login:
      type: oauth2
      flows:
        clientCredentials: { tokenUrl: /token, scopes: { notes: Writes notes. } }
