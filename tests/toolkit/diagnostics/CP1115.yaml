openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: addThing
      responses:
        '200':
          description: The thing.
          content:
            application/json:
              schema:
                $ref: '#/components/responses/Started'
components:
  responses:
    Started: { description: Started., content: { application/json: { schema: { type: integer } } } }
