# also: CP4532
openapi: 3.1.0
info: { title: Names, version: 1.0.0 }
paths:
  /name:
    get:
      operationId: getName
      responses:
        '200': { description: The name., content: { application/json: { schema: { $ref: '#/components/schemas/Name' } } } }
components:
  schemas:
    Name:
      type: [string, 'null']
      anyOf: [{ minLength: 3 }, { maxLength: 0 }]
