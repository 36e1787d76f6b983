# Sealed cursors that allow `null`.
openapi: 3.1.0
info: { title: Cursors, version: 1.0.0 }
x-counterpart: { notation: 1 }
paths:
  /optional:
    get:
      operationId: listOptional
      parameters: [{ name: cursor, in: query, schema: { type: [string, 'null'] } }]
      responses:
        '200': { description: A page., content: { application/json: { schema: { $ref: '#/components/schemas/OptionalPage' } } } }
      x-counterpart: &paged
        page: { items: /items, next: /next, cursor: { parameter: cursor, position: { type: integer } } }
  /required:
    get:
      operationId: listRequired
      parameters: [{ name: cursor, in: query, schema: { type: string } }]
      responses:
        '200': { description: A page., content: { application/json: { schema: { $ref: '#/components/schemas/RequiredPage' } } } }
      x-counterpart: *paged
components:
  schemas:
    OptionalPage:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { type: integer } }
        next: { type: [string, 'null'] }
    RequiredPage:
      type: object
      required: [items, next]
      properties:
        items: { type: array, items: { type: integer } }
        next: { anyOf: [{ type: string, maxLength: 200 }, { type: 'null' }] }
