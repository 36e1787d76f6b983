openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: getThings
      responses:
        '200': { description: The things., content: { application/json: { schema: { $ref: '#/components/schemas/Things' } } } }
components:
  schemas:
    Things:
      type: object
      properties: { by: { enum: [cash, bank] } }
      if: { properties: { by: { const: bank } } }
      then: { patternProperties: { '^x-': { type: string } } }
