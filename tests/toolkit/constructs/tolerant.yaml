# What a tolerant server repairs, next to each kind of rule that it must keep. Each operation
# responds with what its handler got.
openapi: 3.1.0
info: { title: Tolerant, version: 1.0.0 }
paths:
  /tasks:
    get:
      operationId: Find
      parameters:
        - { name: all, in: query, schema: { type: boolean } }
        - { name: sure, in: query, schema: { type: boolean, const: true } }
        - { name: flags, in: query, schema: { type: array, uniqueItems: true, items: { type: boolean } } }
        - { name: either, in: query, schema: { oneOf: [{ type: boolean }, { type: integer }] } }
        - { name: filter, in: query, content: { application/json: { schema: { $ref: '#/components/schemas/Meta' } } } }
        - { name: share, in: query, schema: { type: number, maximum: 1 } }
        - { name: pay, in: query, style: deepObject, explode: true, schema: { $ref: '#/components/schemas/Payment' } }
        - { name: Dry-Run, in: header, schema: { type: boolean } }
        - { name: after, in: query, schema: &instant { type: string, format: date-time } }
        - { name: at, in: query, schema: { type: array, items: *instant } }
        - { name: opens, in: query, schema: { type: string, format: time } }
        - { name: since, in: query, schema: { oneOf: [{ type: string, format: date }, *instant] } }
        - { name: span, in: query, style: deepObject, explode: true, schema: { type: object, properties: { from: *instant, label: { type: string } } } }
        - { name: ids, in: query, explode: false, schema: { type: array, maxItems: 3, items: { type: integer } } }
        - { name: names, in: query, explode: false, schema: { type: array, items: { type: string } } }
        - { name: Sent-At, in: header, schema: *instant }
      responses: &responses
        '200': { description: The input., content: { application/json: { schema: {} } } }
        '400': { description: Invalid. }
    post:
      operationId: Create
      requestBody:
        required: true
        content:
          application/json: &task { schema: { $ref: '#/components/schemas/Task' } }
          application/merge-patch+json: *task
      responses: *responses
    patch:
      operationId: Change
      requestBody: { required: true, content: { application/json: *task } }
      responses: *responses
  /forms:
    post:
      operationId: Submit
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                urgent: { type: boolean }
                meta: { $ref: '#/components/schemas/Meta' }
                pay: { $ref: '#/components/schemas/Payment' }
      responses: *responses
    put:
      operationId: Upload
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [file]
              properties:
                urgent: { type: boolean }
                meta: { $ref: '#/components/schemas/Meta' }
                pay: { $ref: '#/components/schemas/Payment' }
                file: { type: string, format: binary }
      responses: *responses
  /archive:
    put:
      operationId: Store
      parameters: [{ name: force, in: query, schema: { type: boolean } }]
      requestBody: { content: { application/x-tar: &bytes { schema: { type: string, format: binary } } } }
      responses: *responses
    post:
      operationId: Import
      requestBody: { required: true, content: { application/json: *task, application/octet-stream: *bytes } }
      responses: *responses
  /image:
    put:
      operationId: Draw
      requestBody: { required: true, content: { image/png: *bytes } }
      responses: *responses
    post:
      operationId: Convert
      requestBody: { required: true, content: { image/*: *bytes } }
      responses: *responses
  /lines:
    post:
      operationId: Feed
      requestBody: { required: true, content: { application/jsonl: { schema: { $ref: '#/components/schemas/Meta' } } } }
      responses: *responses
components:
  schemas:
    Meta:
      type: object
      minProperties: 1
      properties: { owner: { type: string, maxLength: 3 }, open: { type: boolean } }
    Task:
      type: object
      additionalProperties: false
      required: [title]
      dependentRequired: { size: [state] }
      properties:
        title: { type: string, pattern: '^[a-z]+$' }
        note: { type: [string, 'null'] }
        size: { type: integer, minimum: 1 }
        state: { enum: [open, done] }
        due: { type: string, format: date-time }
        meta: { $ref: '#/components/schemas/Meta' }
        crew: { type: array, maxItems: 2, uniqueItems: true, items: { $ref: '#/components/schemas/Meta' } }
        labels: { type: object, additionalProperties: { type: string } }
        value: { oneOf: [{ type: string }, { type: string, format: date }, { type: integer }] }
        step: { $ref: '#/components/schemas/Step' }
        pay: { $ref: '#/components/schemas/Payment' }
        order:
          oneOf:
            - { type: object, properties: { pay: { $ref: '#/components/schemas/Payment' }, to: { type: object, properties: { city: { type: string } } } } }
            - { type: object, required: [to], properties: { to: { type: object, properties: { zip: { type: string } } } } }
        shape:
          oneOf: [{ $ref: '#/components/schemas/Disc' }, { $ref: '#/components/schemas/Bar' }]
          discriminator: { propertyName: kind }
        contact:
          type: object
          properties: { mail: { type: string }, phone: { type: string } }
          oneOf: [{ required: [mail] }, { required: [phone] }]
    Step:
      anyOf:
        - type: object
          additionalProperties: false
          required: [run]
          properties: { run: { type: string }, env: { type: string }, next: { $ref: '#/components/schemas/Step' } }
        - type: object
          additionalProperties: false
          required: [wait]
          properties: { wait: { type: integer }, env: { type: [string, 'null'] }, next: { $ref: '#/components/schemas/Step' } }
    Payment:
      oneOf:
        - { type: object, required: [card], properties: { card: { type: string }, note: { type: string } } }
        - { type: object, required: [iban], properties: { iban: { type: string }, memo: { type: string } } }
        - { type: object, required: [card, pin], properties: { card: { type: string }, pin: { type: string }, hint: { type: string } } }
    Disc:
      type: object
      required: [radius]
      properties: { kind: { enum: [Disc] }, radius: { type: integer }, color: { type: string } }
    Bar:
      type: object
      required: [kind]
      properties: { kind: { enum: [Bar] }, color: { type: string } }
