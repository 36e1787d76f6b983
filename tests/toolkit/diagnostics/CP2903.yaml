openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      security: [{ login: [staff] }]
      responses: { '204': { description: Done. }, '401': { description: Unknown caller. } }
components:
  securitySchemes:
    login: { type: http, scheme: bearer }
