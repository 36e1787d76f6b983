openapi: 3.1.0
info: { title: Portal, version: 1.0.0 }
paths:
  /repositories:
    get:
      operationId: ListRepositories
      summary: Returns all repositories of the team.
      responses:
        '200':
          description: The repositories.
          content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Repository' } } } }
        '502': { description: A service behind the portal failed. }
        '504': { description: A service behind the portal timed out. }
    post:
      operationId: OrderRepository
      summary: Creates a private repository, and charges the team for it.
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } }
      responses:
        '201':
          description: The new repository.
          content: { application/json: { schema: { $ref: '#/components/schemas/Repository' } } }
        '422':
          description: The order is refused, and nothing is charged.
          content: { application/json: { schema: { $ref: '#/components/schemas/Refusal' } } }
        '502': { description: A service behind the portal failed. }
        '504': { description: A service behind the portal timed out. }
components:
  schemas:
    Order:
      type: object
      required: [name]
      properties: { name: { type: string } }
    Repository:
      type: object
      required: [name, clone_url]
      properties: { name: { type: string }, clone_url: { type: string } }
    Refusal:
      type: object
      required: [message]
      properties: { message: { type: string } }
