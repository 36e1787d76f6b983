openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      parameters:
        - { name: limit, in: query, schema: { type: integer, maximum: 50 }, example: 100 }
      responses:
        '204': { description: Done. }
