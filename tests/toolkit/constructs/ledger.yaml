openapi: 3.1.0
info: { title: Ledger, version: 1.0.0 }
paths:
  /entries/{day}:
    post:
      operationId: book
      parameters:
        - { name: day, in: path, required: true, schema: { type: string, format: date-time } }
        - { name: limit, in: query, schema: { type: number, format: decimal, maximum: 100, default: 0.10 } }
        - { name: steps, in: query, schema: { type: array, items: { type: number, format: decimal } } }
        - { name: X-Fee, in: header, schema: { $ref: '#/components/schemas/Amount' } }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Entry' } } }
      responses:
        '200':
          description: The entry.
          headers: { X-Sum: { schema: { type: number, format: decimal } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Entry' } } }
        '402':
          description: Too little.
          headers: { X-Until: { schema: { type: string, format: date-time } } }
          content:
            application/problem+json:
              schema:
                type: object
                required: [code, missing]
                properties: { code: { const: overdrawn }, missing: { type: number, format: decimal } }
        '409': { description: The balance., content: { application/json: { schema: { $ref: '#/components/schemas/Amount' } } } }
  /sums:
    post:
      operationId: sum
      requestBody:
        required: true
        content:
          application/json: { schema: { type: array, items: { type: number, format: decimal } } }
          text/plain: { schema: { type: number, format: decimal } }
          application/x-www-form-urlencoded:
            schema: { type: object, required: [amount], properties: { amount: { type: number, format: decimal } } }
          multipart/form-data:
            schema:
              type: object
              required: [first]
              properties:
                first: { type: number, format: decimal }
                second: { type: number, format: decimal }
                others: { type: array, items: { type: number, format: decimal } }
      responses:
        '200': { description: The sum., content: { application/json: { schema: { type: number, format: decimal } } } }
  /scans:
    put:
      operationId: scan
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Pages' } } } }
      responses:
        '200': { description: The scan., content: { application/pdf: {} } }
components:
  schemas:
    Amount: { type: number, format: decimal }
    Price: { type: number, format: decimal, exclusiveMinimum: 0, maximum: 100 }
    Ratio: { type: number, maximum: 1 }
    Host: { type: string, maxLength: 9 }
    Grade: { type: string, enum: [a, b] }
    Level: { type: integer, enum: [10, 1] }
    Side: { type: string, enum: [debit, credit] }
    Pages:
      type: object
      required: [start, end]
      properties: { start: { type: integer, minimum: 1 }, end: { type: integer } }
    Version: { type: object, properties: { major: { type: integer } } }
    Entry:
      type: object
      required: [amount]
      properties:
        amount: { $ref: '#/components/schemas/Amount' }
        price: { $ref: '#/components/schemas/Price' }
        text: { type: string, format: decimal, maxLength: 40 }
        quoted: { type: [number, string], format: decimal, pattern: '^-?(?:0|[1-9]\d*)(?:\.\d+)?$' }
        tax: { type: [number, 'null'], format: decimal, default: 12345678901234567.89 }
        at: { type: string, format: date-time, maxLength: 35 }
        count: { type: integer, format: small, minimum: 1 }
        weight: { type: number, format: double }
        rates: { type: object, additionalProperties: { type: array, maxItems: 2, items: { type: [number, 'null'], format: decimal } } }
        either: { oneOf: [{ type: string, format: decimal }, { type: string, format: date-time }] }
        pair: { type: array, minItems: 1, prefixItems: [{ type: number, format: decimal }, { $ref: '#/components/schemas/Host' }], items: { type: string, format: decimal } }
        host: { $ref: '#/components/schemas/Host' }
        grade: { $ref: '#/components/schemas/Grade' }
        pages: { $ref: '#/components/schemas/Pages' }
        notPages: { not: { $ref: '#/components/schemas/Pages' } }
        ratio: { $ref: '#/components/schemas/Ratio' }
        free: {}
      additionalProperties: { type: number, format: decimal }
