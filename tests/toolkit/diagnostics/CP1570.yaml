openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      parameters: [{ name: page, in: query, schema: { type: integer } }]
      responses:
        '200':
          description: A page.
          content: { application/json: { schema: { type: array, items: { type: string } } } }
