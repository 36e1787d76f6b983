openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /counts:
    get:
      responses:
        '200':
          description: Counts.
          content: { application/jsonl: { schema: { type: array, items: { type: integer } } } }
