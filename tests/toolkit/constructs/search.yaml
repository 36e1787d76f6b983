openapi: 3.2.0
info: { title: Search, version: 1.0.0 }
paths:
  /books:
    get:
      operationId: countBooks
      responses:
        '200': { description: The count., content: { application/json: { schema: { type: integer } } } }
    query:
      operationId: searchBooks
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: '#/components/schemas/Filter' }
      responses:
        '200':
          description: One page of titles.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Page' }
components:
  schemas:
    Filter:
      type: object
      required: [prefix]
      properties: { prefix: { type: string, minLength: 1 }, after: { type: string } }
    Page:
      type: object
      required: [titles]
      properties: { titles: { type: array, items: { type: string } }, next: { type: string } }
