# Results of handlers, and errors of all shapes. The tags have names that the prelude needs.
openapi: 3.1.0
info: { title: Desk, version: 1.0.0 }
x-counterpart: { notation: 1 }
paths:
  /bare/{case}:
    parameters: &case [{ name: case, in: path, required: true, schema: { type: string } }]
    get:
      operationId: Bare
      tags: [client]
      responses:
        '204': { description: Done. }
        '404': { description: Missing. }
        '429': { description: Busy. }
  /reason/{case}:
    parameters: *case
    get:
      operationId: Reasoned
      tags: [client]
      security: [{ key: [] }, {}]
      responses:
        '201': { description: A title., content: { application/json: { schema: { type: string } } } }
        '403': { description: Not yours., content: &reason { application/json: { schema: { $ref: '#/components/schemas/Reason' } } } }
        '404': { description: Missing., content: { application/problem+json: { schema: { $ref: '#/components/schemas/Reason' } } } }
        '409':
          description: Closed.
          content: { application/json: { schema: { $ref: '#/components/schemas/Closed' } } }
        '429':
          description: Busy.
          headers: { Retry-After: { required: true, schema: { type: integer, format: int32 } } }
  /report/{case}:
    parameters: *case
    get:
      operationId: Reported
      tags: [problem]
      responses:
        '200':
          description: Done.
          headers: { ETag: { schema: { type: string } } }
        '404': { description: Missing., content: { application/json: { schema: { $ref: '#/components/schemas/Report' } } } }
  /loose/{case}:
    parameters: *case
    get:
      operationId: Loose
      tags: [problem]
      responses:
        '204': { description: Done. }
        '404':
          description: Missing.
          content: { application/json: { schema: { type: object, properties: { number: { type: integer } } } } }
  /range/{case}:
    parameters: *case
    get:
      operationId: Ranged
      tags: [DeskProblem]
      responses:
        '204': { description: Done. }
        4XX: { description: Refused., content: *reason }
  /streams/{case}:
    parameters: *case
    post:
      operationId: Convert
      tags: [BareResult]
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: { type: object, required: [name], additionalProperties: false, properties: { name: { type: string } } }
      responses:
        '200': { description: Letters., content: { text/event-stream: { schema: { type: string } } } }
        '404': { description: Missing. }
  /passed/{case}:
    parameters: *case
    get:
      operationId: Forward
      tags: [BareResult]
      responses:
        '200': { description: Any response. }
        '404': { description: Missing., content: *reason }
      x-counterpart: { pass-through: { rest: case } }
  /notes:
    post:
      operationId: AddNotes
      tags: [BareResult]
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: '#/components/schemas/Notes' } }
          application/jsonl: { schema: { $ref: '#/components/schemas/Notes' } }
      responses: { '204': { description: Added. } }
webhooks:
  closed:
    post:
      operationId: TicketClosed
      requestBody: { required: true, content: *reason }
      responses:
        '204': { description: Noted. }
        '410': { description: No longer of interest. }
components:
  securitySchemes:
    key: { type: apiKey, in: header, name: X-Key }
  schemas:
    Reason: { type: object, required: [message], properties: { message: { type: string } } }
    Report: { type: object, required: [number], properties: { number: { type: integer, format: int32 } } }
    Notes:
      type: object
      required: [notes]
      properties: { notes: { type: array, items: { $ref: '#/components/schemas/Note' } } }
    Note:
      type: object
      properties: { a: &text { type: string }, b: *text, c: *text, d: *text, e: *text, f: *text, g: *text, h: *text, i: *text, j: *text }
    Closed:
      type: object
      required: [code, message]
      properties: { code: { const: closed }, message: { type: string } }
