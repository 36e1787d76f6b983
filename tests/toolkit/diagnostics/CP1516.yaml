openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      parameters:
        - { name: next, in: query, schema: { type: string }, x-ms-skip-url-encoding: true }
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
