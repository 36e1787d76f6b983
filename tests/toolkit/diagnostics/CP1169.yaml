openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /payment:
    get:
      responses:
        '200':
          description: A payment.
          content: { application/json: { schema: { $ref: '#/components/schemas/Payment' } } }
components:
  schemas:
    Payment: { required: [type], properties: { type: { type: string } }, discriminator: { propertyName: type } }
    Card: { allOf: [{ $ref: '#/components/schemas/Payment' }, { properties: { digits: { type: string } } }] }
    Cash: { allOf: [{ $ref: '#/components/schemas/Payment' }, { properties: { till: { type: string } } }] }
