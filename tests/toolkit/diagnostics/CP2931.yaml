openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: 9f86d081884c7d659a2feaa0c55ad015
      responses: { '204': { description: Done. } }
