openapi: 3.1.0
info: { title: Billing, version: 1.0.0 }
paths:
  /invoice:
    get:
      operationId: getInvoice
      responses:
        '200': { description: Found., content: { application/json: { schema: { $ref: '#/components/schemas/Invoice' } } } }
components:
  schemas:
    Invoice:
      type: object
      required: [due]
      properties:
        due: { $ref: 'common.yaml#/components/schemas/Money' }
        payer: { $ref: 'common.yaml#/components/schemas/User' }
        card: { $ref: 'common.yaml#/components/schemas/Card' }
        country: { $ref: 'country.yaml' }
