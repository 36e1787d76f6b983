openapi: 3.1.0
info: { title: Clubs, version: 1.0.0 }
paths:
  /members:
    post:
      operationId: join
      requestBody:
        content:
          application/json:
            schema: { required: [clubId], properties: { clubId: { type: string, readOnly: true }, name: {} } }
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
