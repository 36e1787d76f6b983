openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /files:
    post:
      requestBody:
        content: { application/json: { schema: { properties: { file: { type: string, format: binary } } } } }
      responses: { '204': { description: Done. } }
