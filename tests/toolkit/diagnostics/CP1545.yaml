openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: postThings
      requestBody:
        required: true
        content:
          image/png: { schema: { type: string, pattern: PNG } }
      responses: { '204': { description: Done. } }
