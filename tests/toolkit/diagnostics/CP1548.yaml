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
                title: Stream result of Note
                properties: { result: { type: string } }
