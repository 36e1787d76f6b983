# Schemas whose Rust types are plainer than the schemas look.
openapi: 3.1.0
info: { title: Plain, version: 1.0.0 }
paths:
  /v1/tasks?beta=true:
    post:
      operationId: add_task_v1_tasks_post
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: '#/components/schemas/Draft' } }
          text/plain: { schema: { $ref: '#/components/schemas/Draft' } }
      responses:
        '200':
          description: The task.
          content:
            application/json: { schema: { $ref: '#/components/schemas/Task' } }
            application/json; profile="CamelCase": { schema: { $ref: '#/components/schemas/Task' } }
            text/html: { schema: { $ref: '#/components/schemas/Task' } }
        '400': { description: The draft is invalid. }
  /v1/report:
    get:
      operationId: getReport
      responses:
        '200': { description: The report., content: { application/json: { schema: { $ref: '#/components/schemas/Report' } } } }
components:
  schemas:
    State: { type: string, enum: [idle, busy] }
    Size:
      anyOf: [{ type: string }, { const: small, description: Fits into a day. }, { enum: [large, other, small] }]
    Label: { anyOf: [{ type: string }, { enum: [new, hot] }], not: { const: old } }
    Draft:
      type: object
      required: [size]
      properties:
        size: { $ref: '#/components/schemas/Size' }
        note: { type: [string, 'null'] }
    Task:
      type: object
      required: [size, owner]
      properties:
        size: { $ref: '#/components/schemas/Size' }
        owner: { type: [string, 'null'] }
        phase: { enum: [idle, busy], allOf: [{ $ref: '#/components/schemas/State' }] }
        note: { type: [string, 'null'] }
        tries: { type: [integer, 'null'], maximum: 9, default: null }
        limit: { type: [integer, 'null'], default: 5 }
    # In each of these objects, a response can need `null` in order to be valid.
    Report:
      type: object
      properties:
        counted: { type: object, minProperties: 1, properties: { total: { type: [integer, 'null'] } } }
        either:
          type: object
          properties: { error: { type: [string, 'null'] }, result: { type: [string, 'null'] } }
          anyOf: [{ required: [error] }, { required: [result] }]
        edge:
          oneOf:
            - { title: Start, additionalProperties: false, properties: { start: { type: [integer, 'null'] } } }
            - { title: End, additionalProperties: false, properties: { end: { type: [integer, 'null'] } } }
