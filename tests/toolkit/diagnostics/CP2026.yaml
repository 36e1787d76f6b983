openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      responses:
        '204': { description: Done. }
        '500':
          description: The server has failed.
          content:
            application/json:
              schema: { type: object, required: [ticket], properties: { ticket: { type: integer } } }
