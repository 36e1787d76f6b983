openapi: 3.0.3
info: { title: Things, version: 1.0.0 }
paths:
  /user:
    patch:
      requestBody:
        content: { application/json: { schema: { properties: { nickname: { type: object, nullable: true } } } } }
      responses: { '204': { description: Done. } }
