openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      responses:
        '200':
          description: A thing.
          content:
            application/json:
              schema: { $ref: Pet.yaml }
