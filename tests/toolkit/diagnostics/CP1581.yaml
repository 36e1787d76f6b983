openapi: 3.1.0
info: { title: Kilns, version: 1.0.0 }
paths:
  /kilns:
    delete:
      operationId: deleteKilns
      security: [{ token: admin }]
      responses: { '204': { description: Done. }, '401': { description: Who? } }
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
