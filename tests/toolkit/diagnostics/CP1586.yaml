openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    security: [{ token: [] }]
    get:
      operationId: getThings
      responses: { '204': { description: Done. } }
