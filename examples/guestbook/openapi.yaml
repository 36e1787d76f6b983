openapi: 3.1.0
info: { title: Guestbook, version: 1.0.0 }
paths:
  /entries:
    get:
      operationId: ListEntries
      summary: Lists all entries, oldest first.
      responses:
        '200':
          description: All entries.
          content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Entry' } } } }
    post:
      operationId: Sign
      summary: Adds an entry.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Entry' } } }
      responses:
        '201':
          description: The new entry.
          content: { application/json: { schema: { $ref: '#/components/schemas/Entry' } } }
        '400': { description: The entry is invalid. }
        '409':
          description: The guest cannot sign.
          content: { application/json: { schema: { $ref: '#/components/schemas/Conflict' } } }
components:
  schemas:
    Entry:
      type: object
      required: [name, words]
      properties:
        name: { type: string, minLength: 1, maxLength: 40 }
        words: { type: string, maxLength: 280 }
    Conflict:
      type: object
      required: [code, message]
      properties:
        code: { const: already_signed }
        message: { type: string }
