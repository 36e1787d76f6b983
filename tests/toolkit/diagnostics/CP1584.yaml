openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /stock:
    get: { responses: { default: { $ref: '#/components/responses/Error' } } }
    delete: { responses: { '204': { description: Done. }, default: { $ref: '#/components/responses/Error' } } }
components:
  responses:
    Error:
      description: An error.
      content: { application/json: { schema: { properties: { message: { type: string } } } } }
