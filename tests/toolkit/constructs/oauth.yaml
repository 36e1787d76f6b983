openapi: 3.1.0
info: { title: Invoices, version: 1.0.0 }
paths:
  /invoices:
    get:
      operationId: List
      security: [{ login: [profile] }, { login: [read] }, { login: [admin] }]
      responses:
        '204': { description: There are none. }
        '401': { description: The token is invalid. }
    delete:
      operationId: Clear
      security: [{ login: ['write "all"'] }, { other: [unused] }]
      responses:
        '204': { description: Done. }
        '401': { description: The token is invalid. }
components:
  securitySchemes:
    login:
      type: oauth2
      flows:
        clientCredentials:
          tokenUrl: /oauth/programs
          scopes: { admin: '', read: '', unused: '', 'write "all"': '' }
        authorizationCode:
          authorizationUrl: https://login.example/authorize
          tokenUrl: https://login.example/users
          refreshUrl: https://login.example/refresh
          scopes: { profile: '' }
    other:
      type: oauth2
      flows:
        password: { tokenUrl: 'https://login.example/passwords', scopes: { unused: '' } }
