openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      responses: { '204': { description: Done. } }
webhooks:
  changed:
    post:
      operationId: changed
      servers: [{ url: https://things.example.com }]
      responses: { '204': { description: Taken. } }
