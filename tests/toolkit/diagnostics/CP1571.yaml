openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      parameters: [{ name: cursor, in: query, schema: { type: string } }]
      responses:
        '200': { description: The things., content: { application/json: { schema: { $ref: '#/components/schemas/Things' } } } }
components:
  schemas:
    Things:
      type: object
      properties:
        log: { type: object, properties: { entries: { type: array, items: { type: string } } } }
        raw: { type: array, items: { type: string } }
        next: { type: string }
