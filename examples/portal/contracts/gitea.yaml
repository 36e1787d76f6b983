# The two calls of Gitea that the portal makes. The names are those of the document that Gitea serves at /swagger.v1.json.
swagger: '2.0'
info: { title: Gitea, version: 1.0.0 }
basePath: /api/v1
consumes: [application/json]
produces: [application/json]
security: [{ AuthorizationHeaderToken: [] }]
paths:
  /user/repos:
    get:
      operationId: userCurrentListRepos
      summary: Returns one page of the caller's repositories.
      parameters:
        - { name: page, in: query, type: integer, description: The first page has the number 1. }
        - { name: limit, in: query, type: integer, description: The server may send fewer items. }
      responses:
        '200':
          description: The page, which is empty after the end of the list.
          schema: { type: array, items: { $ref: '#/definitions/Repository' } }
    post:
      operationId: createCurrentUserRepo
      summary: Adds an empty repository that belongs to the caller.
      parameters:
        - { name: body, in: body, schema: { $ref: '#/definitions/CreateRepoOption' } }
      responses:
        '201': { description: The new repository., schema: { $ref: '#/definitions/Repository' } }
        '409': { description: The name is taken. }
        '422': { description: The name is not allowed. }
securityDefinitions:
  AuthorizationHeaderToken: { type: apiKey, in: header, name: Authorization, description: Has the form `token SECRET`. }
definitions:
  CreateRepoOption:
    type: object
    required: [name]
    properties:
      name: { type: string }
      private: { type: boolean }
  Repository:
    type: object
    properties:
      id: { type: integer, format: int64 }
      name: { type: string }
      clone_url: { type: string }
