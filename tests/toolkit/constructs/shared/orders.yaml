openapi: 3.1.0
info: { title: Orders, version: 1.0.0 }
paths:
  /orders:
    post:
      operationId: placeOrder
      parameters:
        - { name: currency, in: query, schema: { $ref: 'common.yaml#/components/schemas/Currency', default: EUR } }
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } } }
      responses:
        '204': { description: Placed. }
        '402':
          description: The amount that is missing.
          content: { application/json: { schema: { $ref: 'common.yaml#/components/schemas/Money' } } }
components:
  schemas:
    # The shared schema of this name gets another one here.
    Money: { type: string }
    Order:
      type: object
      required: [buyer, total]
      properties:
        buyer: { $ref: 'common.yaml#/components/schemas/User' }
        total: { $ref: 'common.yaml#/components/schemas/Money' }
        tip: { enum: [up, down] }
        payment: { $ref: 'common.yaml#/components/schemas/Payment' }
