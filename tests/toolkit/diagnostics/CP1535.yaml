openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      parameters: [{ name: Shop Id, in: header, schema: { type: string } }]
      responses: { '204': { description: Done. } }
