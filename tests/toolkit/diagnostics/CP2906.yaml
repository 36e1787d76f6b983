swagger: '2.0'
info: { title: Shop, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: addThing
      produces: [application/json]
      responses:
        '200':
          description: The thing.
          schema:
            properties: { data: { type: object } }
