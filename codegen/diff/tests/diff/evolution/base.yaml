openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
security: [{ bearer: [] }]
tags: [{ name: orders }, { name: people }]
x-counterpart:
  notation: 1
  problems:
    schema: { $ref: '#/components/schemas/Problem' }
    type-base: https://errors.example.com/
    everywhere: [unauthenticated, internal]
    codes:
      unauthenticated: { status: 401, title: Not authenticated, means: The caller is unknown. }
      internal: { status: 500, title: Internal error, means: The server failed. }
      invalid: { status: 400, title: Invalid, means: The request breaks a rule. }
      bad_id: { status: 400, title: Invalid id, means: The id is malformed. }
      bad_limit: { status: 400, title: Invalid limit, means: The limit is out of range. }
      frozen: { status: 400, title: Frozen, means: The property never changes. }
      sold: { status: 409, title: Sold, means: It is sold., members: { buyer: { schema: { type: string }, means: Who. } } }
  order: [unauthenticated, parameter, not-acceptable, media-type, too-large, unreadable, reject, shape, constraint]
  faults:
    unauthenticated: unauthenticated
    parameter: { '*': invalid, id: bad_id, limit: bad_limit }
    media-type: invalid
    too-large: invalid
    unreadable: invalid
    shape: invalid
    constraint: invalid
    panic: internal
    answer: internal
  violations: { into: detail, form: sentences }
paths:
  /orders/{id}:
    parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
    get:
      operationId: GetOrder
      tags: [orders]
      parameters:
        - { name: limit, in: query, schema: { type: integer, maximum: 200, default: 50 } }
        - { name: filter, in: query, style: deepObject, schema: { type: object, properties: { colour: { type: string } } } }
      responses:
        '200': { description: The order., content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } } }
      x-counterpart: { problems: [invalid, bad_id, bad_limit] }
    patch:
      operationId: PatchOrder
      tags: [orders]
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } } }
      responses:
        '204': { description: It was changed. }
      x-counterpart:
        problems: [invalid, bad_id, frozen, sold]
        reject: [{ member: slug, problem: frozen }, { member: owner, problem: sold }]
  /people:
    post:
      operationId: AddPerson
      tags: [people]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string, maxLength: 60 }
                address: { type: object, properties: { street: { type: string, minLength: 1 } } }
      responses:
        '201':
          description: The person.
          headers: { Location: { required: true, schema: { type: string } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Person' } } }
      x-counterpart: { problems: [invalid, sold] }
components:
  securitySchemes: { bearer: { type: http, scheme: bearer } }
  schemas:
    Problem:
      type: object
      required: [type, title, status, detail, code]
      properties:
        type: { type: string }
        title: { type: string }
        status: { type: integer, format: int32 }
        detail: { type: string }
        code: { type: string }
    Order:
      type: object
      properties:
        state: { $ref: '#/components/schemas/State' }
        note: { type: string, maxLength: 60, pattern: '^a' }
        lines: { type: array, maxItems: 10, items: { type: object, required: [count], properties: { count: { type: integer } } } }
        payment: { $ref: '#/components/schemas/Payment' }
        labels: { type: object, additionalProperties: { type: string } }
        parent: { $ref: '#/components/schemas/Order' }
    State: { type: string, enum: [open, paid, sent] }
    Payment:
      oneOf: [{ $ref: '#/components/schemas/Card' }, { $ref: '#/components/schemas/Cash' }]
    Card: { type: object, additionalProperties: false, required: [number], properties: { number: { type: string } } }
    Person: { type: object, required: [id], properties: { id: { type: integer, readOnly: true } } }
    Cash: { type: object, additionalProperties: false, required: [coins], properties: { coins: { type: integer } } }
