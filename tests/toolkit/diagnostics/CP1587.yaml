openapi: 3.1.0
info: { title: Tokens, version: 1.0.0 }
security: [{ oauth: [] }]
paths:
  /token:
    post:
      operationId: getToken
      responses: { '204': { description: Done. }, '401': { description: Refused. } }
components:
  securitySchemes:
    oauth: { type: oauth2, flows: { clientCredentials: { tokenUrl: /token, scopes: {} } } }
