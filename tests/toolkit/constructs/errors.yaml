openapi: 3.1.0
info: { title: Grocery, version: 1.0.0 }
x-counterpart: { notation: 1, problems: { discriminator: errorCode } }
paths:
  /orders:
    post:
      operationId: Order
      security: [{ login: [buy] }]
      requestBody:
        required: true
        content:
          application/json:
            schema: { type: object, required: [item], properties: { item: { type: string } } }
      responses:
        '204': { description: Done. }
        '400': { $ref: '#/components/responses/Invalid' }
        '401': { description: No token. }
        '402': { $ref: '#/components/responses/Unpaid' }
        '403': { $ref: '#/components/responses/Denied' }
        '409': { $ref: '#/components/responses/Odd' }
        '500': { $ref: '#/components/responses/Failed' }
  /a: { get: { operationId: A, responses: { '204': { description: Done. }, '403': { $ref: '#/components/responses/Denied' } } } }
  /b: { get: { operationId: B, responses: { '204': { description: Done. }, '403': { $ref: '#/components/responses/Denied' } } } }
  /c: { get: { operationId: C, responses: { '204': { description: Done. }, '403': { $ref: '#/components/responses/Denied' } } } }
components:
  securitySchemes:
    login: { type: http, scheme: bearer }
  responses:
    Invalid:
      description: Invalid.
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - properties:
                  errorCode: { enum: [OUT_OF_STOCK, VALIDATION_FAILED] }
                  substitutes: { type: array, items: { type: string } }
                  errors:
                    type: array
                    items: { properties: { pointer: { type: string }, detail: { type: string } } }
    Unpaid:
      description: Unpaid.
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - required: [balance]
                properties: { errorCode: { const: OUT_OF_CREDIT }, balance: { type: integer } }
    Denied:
      description: Denied.
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - properties: { errorCode: { enum: [NOT_A_MEMBER, FORBIDDEN] } }
    Odd:
      description: The properties have the names of methods.
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - properties:
                  errorCode: { const: ODD }
                  because: { type: string, default: why }
                  with_detail: { type: boolean, default: false }
                  note: { type: [string, 'null'] }
    Failed:
      description: Failed.
      content:
        application/problem+json:
          schema:
            allOf:
              - $ref: '#/components/schemas/Problem'
              - properties: { errorCode: { enum: [SCALE_BROKEN, INTERNAL] } }
  schemas:
    Problem:
      type: object
      required: [type, title, status, errorCode]
      properties:
        type: { type: string, format: uri }
        title: { type: string }
        status: { type: integer }
        errorCode: { type: string }
        detail: { type: string }
