# Two codes with one status, and each spelling that "Clients in other languages" recommends.
openapi: 3.1.0
info: { title: Library, version: 1.0.0 }
x-counterpart:
  notation: 1
  problems:
    type-base: https://library.example/problems/
    schema: { $ref: '#/components/schemas/Problem' }
    everywhere: [invalid_request]
    codes:
      invalid_request: { status: 400, title: Invalid request }
      lent:
        status: 409
        title: Lent
        members: { days: { schema: { type: integer }, required: true } }
      reserved: { status: 409, title: Reserved }
paths:
  /books/{id}/loan:
    post:
      operationId: borrowBook
      parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
      responses:
        '200':
          description: The book is yours.
          content: { application/json: { schema: { $ref: '#/components/schemas/Book' } } }
        '404':
          description: There is no such book.
          content:
            application/problem+json:
              schema:
                allOf:
                  - $ref: '#/components/schemas/Problem'
                  - properties: { code: { type: string, enum: [no_such_book] } }
      x-counterpart: { problems: [lent, reserved] }
  /books:
    get:
      operationId: findBooks
      parameters:
        - { name: tags, in: query, required: true, schema: &tags { type: array, items: { type: string } } }
        - { name: author, in: query, required: true, schema: { type: string } }
        # Some clients need a tolerant server for these two.
        - { name: ids, in: query, required: true, explode: false, schema: { type: array, items: { type: integer } } }
        - { name: after, in: query, required: true, schema: { type: string, format: date-time } }
      responses: &echo
        '200':
          description: What the handler got.
          content: { application/json: { schema: { $ref: '#/components/schemas/Echo' } } }
    post:
      operationId: tagBooks
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: { type: object, required: [tags], properties: { tags: *tags } }
            encoding: { tags: { style: form, explode: true } }
      responses: *echo
    patch:
      operationId: changeBooks
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: '#/components/schemas/Change' } }
      responses: *echo
components:
  schemas:
    Book:
      type: object
      required: [serial]
      properties: { serial: { type: string, pattern: '^[0-9]+$' } }
    Change:
      type: object
      required: [shelf]
      properties: { shelf: { type: string } }
    Echo:
      type: object
      required: [received]
      properties: { received: { type: string } }
    Problem:
      type: object
      required: [type, title, status, code]
      properties:
        type: { type: string, format: uri-reference }
        title: { type: string }
        status: { type: integer }
        code: { type: string }
        detail: { type: string }
