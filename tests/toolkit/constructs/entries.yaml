openapi: 3.1.0
info: { title: Entries, version: 1.0.0 }
paths:
  /entries:
    get:
      operationId: listEntries
      parameters: [{ name: cursor, in: query, schema: { type: string } }]
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                required: [kind]
                properties:
                  kind: { type: string }
                  next: { type: string }
                  log: { type: object, properties: { entries: { type: array, items: { type: integer } } } }
                  facets: { type: array, items: { type: object, properties: { name: { type: string } } } }
