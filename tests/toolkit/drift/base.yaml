# The contract that every row of the drift table starts from: small, and with one of everything that can drift.
openapi: 3.1.0
info: { title: Vault, version: 1.4.0 }
security: [{ bearer: [] }]
tags: [{ name: chests }, { name: keys }, { name: stock }]
x-counterpart:
  notation: 1
  problems:
    type-base: https://errors.example.com/
    schema: { $ref: '#/components/schemas/Problem' }
    everywhere: [unauthenticated, internal]
    codes:
      unauthenticated: { status: 401, title: Not authenticated, means: Nobody is known to call. }
      internal: { status: 500, title: Internal error, means: The server failed. }
      invalid_request: { status: 400, title: Invalid request, means: A rule of the request does not hold. }
      permission_denied: { status: 403, title: Permission denied, means: The caller may not. }
      chest_not_found: { status: 404, title: No such chest, means: No chest has the id. }
      chest_full:
        status: 409
        title: Chest full
        means: Nothing more fits.
        members: { left: { schema: { type: integer, format: int32 }, required: false, means: How much is left. } }
      chest_locked: { status: 409, title: Chest locked, means: Somebody locked it. }
      gate_unavailable: { status: 503, title: Gate unavailable, means: The gate does not answer. }
  faults:
    unauthenticated: unauthenticated
    parameter: { '*': invalid_request }
    denied: permission_denied
    gate-unavailable: gate_unavailable
    media-type: invalid_request
    too-large: invalid_request
    unreadable: invalid_request
    shape: invalid_request
    constraint: invalid_request
    timeout: internal
    panic: internal
    answer: internal
  violations: { into: detail, form: sentences }
paths:
  /chests/{id}:
    parameters: [{ name: id, in: path, required: true, schema: { type: integer, format: int64 } }]
    get:
      operationId: GetChest
      tags: [chests]
      summary: Reads a chest.
      responses:
        '200': { description: The chest., content: { application/json: { schema: { $ref: '#/components/schemas/Chest' } } } }
      x-counterpart:
        problems: [invalid_request, permission_denied, chest_not_found, gate_unavailable]
        gate: { permission: manage, object: chest, id: { path: id } }
    put:
      operationId: FillChest
      tags: [chests]
      summary: Puts something into a chest.
      parameters:
        - { name: limit, in: query, schema: { type: integer, format: int32, minimum: 1, maximum: 200, default: 50 } }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Filling' } } }
      responses:
        '200': { description: The chest., content: { application/json: { schema: { $ref: '#/components/schemas/Chest' } } } }
        '204': { description: It was in it already. }
      x-counterpart:
        problems: [invalid_request, permission_denied, chest_not_found, chest_full, chest_locked, gate_unavailable]
        body-limit: 4096
        gate: { object: chest, id: { path: id }, permission: manage }
  /keys:
    get:
      operationId: CountKeys
      tags: [keys]
      summary: Counts keys.
      security: [{ partner: [] }, { bearer: [] }]
      responses:
        '200': { description: How many., content: { application/json: { schema: { $ref: '#/components/schemas/Count' } } } }
        '410': { description: The keys are lost. }
  /stock/{sku}:
    put:
      operationId: SetStock
      tags: [stock]
      security: [{ partner: [] }]
      parameters:
        - { name: sku, in: path, required: true, schema: { type: string } }
        - { name: site, in: query, required: true, schema: { type: string } }
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Stock' } } } }
      responses: { '204': { description: It is set. } }
      x-counterpart: { problems: [invalid_request] }
components:
  securitySchemes:
    bearer: { type: http, scheme: bearer }
    partner: { type: apiKey, in: header, name: Partner }
  schemas:
    Problem:
      type: object
      required: [type, title, status, detail, instance, code]
      properties:
        type: { type: string }
        title: { type: string }
        status: { type: integer, format: int32 }
        detail: { type: string }
        instance: { type: string }
        code: { type: string }
    Mode: { type: string, enum: [soft, hard, firm] }
    Health: { type: string, enum: [up, down, idle] }
    Filling:
      type: object
      additionalProperties: false
      required: [mode, weight]
      properties:
        mode: { $ref: '#/components/schemas/Mode' }
        weight: { type: integer, format: int32 }
    Chest:
      type: object
      additionalProperties: false
      required: [id, health]
      properties:
        id: { type: integer, format: int64 }
        health: { $ref: '#/components/schemas/Health' }
    Count:
      type: object
      additionalProperties: false
      required: [count]
      properties: { count: { type: integer, format: int64 } }
    Stock:
      type: object
      required: [pieces]
      properties:
        pieces: { type: integer }
        note: { type: string, maxLength: 80 }
