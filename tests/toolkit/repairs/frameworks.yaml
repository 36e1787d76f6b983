# Mistakes that are typical of Express, NestJS, Laravel and Postman. Each has an action, and some
# operations need several.
openapi: 3.0.3
info: { title: Kilns, version: 1.0.0 }
paths:
  /kilns/:id:
    get:
      operationId: 9f86d081884c7d659a2feaa0c55ad015
      security: [{ bearer: [], session: [] }]
      parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
      responses: { '200': { description: '' } }
    delete: { security: [{ bearer: [] }], responses: {} }
  /shelves/{id}:
    parameters: [{ name: id, in: path, required: true, schema: { type: string } }]
    get: { responses: { '200': { description: '', content: {} } } }
  /shelves/:id:
    delete: { operationId: a3bf4f1b2b0b822cd15d6c15b0f00a08 }
  /glazes:
    get: { responses: { '200': { $ref: '#/components/responses/Done' } } }
    post: { responses: { '200': { $ref: '#/components/responses/Done' } } }
components:
  responses:
    Done: { description: Done. }
  securitySchemes:
    token: { type: http, scheme: bearer }
  schemas:
    Category:
      properties:
        code: { type: string }
        parent: { allOf: [{ $ref: '#/components/schemas/Category' }, { required: [code] }] }
