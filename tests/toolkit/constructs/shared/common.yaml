# Schemas that `orders.yaml` and `billing.yaml` share. The file is no OpenAPI document.
components:
  schemas:
    Currency: { enum: [EUR, USD] }
    Money:
      type: object
      required: [cents, currency]
      properties:
        cents: { type: integer, minimum: 0 }
        currency: { $ref: '#/components/schemas/Currency' }
        rounding: { enum: [up, down] }
    User:
      type: object
      required: [id, password]
      properties:
        id: { type: string, readOnly: true }
        password: { type: string, writeOnly: true }
        country: { $ref: 'country.yaml' }
    Payment:
      type: object
      required: [kind]
      properties: { kind: { type: string } }
      discriminator: { propertyName: kind }
    Card:
      allOf: [{ $ref: '#/components/schemas/Payment' }, { properties: { holder: { type: string } } }]
    Cash:
      allOf: [{ $ref: '#/components/schemas/Payment' }, { properties: { paid: { $ref: '#/components/schemas/Money' } } }]
