# Each operation's server sends something else. See `tests/toolkit/misdescribed/observed.rs`.
openapi: 3.0.3
info: { title: Observed, version: 1.0.0 }
paths:
  /user: { get: { operationId: getUser, responses: { '200': { $ref: '#/components/responses/User' } } } }
  /users: { get: { operationId: listUsers, responses: { '200': { $ref: '#/components/responses/Users' } } } }
  /project:
    get: { operationId: getProject, responses: { '200': { $ref: '#/components/responses/Project' } } }
    put:
      operationId: putProject
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Project' } } } }
      responses: { '200': { $ref: '#/components/responses/Project' } }
  /run: { get: { operationId: getRun, responses: { '200': { $ref: '#/components/responses/Run' } } } }
  /tasks:
    get:
      operationId: listTasks
      parameters: [{ name: page, in: query, schema: { type: integer } }]
      responses: { '200': { $ref: '#/components/responses/Tasks' } }
  /import: { get: { operationId: getImport, responses: { '200': { $ref: '#/components/responses/Import' } } } }
  /health: { get: { operationId: getHealth, responses: { '200': { $ref: '#/components/responses/Health' } } } }
  /report: { get: { operationId: getReport, responses: { '200': { $ref: '#/components/responses/Report' } } } }
components:
  responses:
    User: { description: A user., content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
    Users: { description: Users., content: { application/json: { schema: { $ref: '#/components/schemas/User' } } } }
    Project: { description: A project., content: { application/json: { schema: { $ref: '#/components/schemas/Project' } } } }
    Run: { description: A run., content: { application/json: { schema: { $ref: '#/components/schemas/Run' } } } }
    Tasks: { description: Tasks., content: { application/json: { schema: { $ref: '#/components/schemas/TaskPage' } } } }
    Import: { description: An import., content: { application/json: { schema: { $ref: '#/components/schemas/Import' } } } }
    Health: { description: The health., content: { application/json: { schema: { $ref: '#/components/schemas/Health' } } } }
    Report: { description: A file., content: { '*/*': { schema: { $ref: '#/components/schemas/StreamingBody' } } } }
  schemas:
    User:
      type: object
      required: [id, avatar]
      properties: { id: { type: integer }, avatar: { type: string } }
    Project:
      type: object
      required: [id, meta]
      properties: { id: { type: integer }, meta: { type: string, readOnly: true } }
    Payloads: { type: object, properties: { payloads: { type: array, items: { type: string } } } }
    Run:
      type: object
      properties:
        input: { $ref: '#/components/schemas/Payloads' }
        owners: { type: array, items: { type: string } }
        ended: { type: string, format: date-time }
    TaskPage:
      type: object
      properties: { tasks: { type: array, items: { type: object, properties: { total: { type: integer } } } } }
    Import: { type: object, properties: { task_count: { type: integer } } }
    Health: { type: object, required: [uptime], properties: { uptime: { type: integer } } }
    StreamingBody: {}
