openapi: 3.1.0
info: { title: Kilns, version: 1.0.0 }
paths:
  /photos:
    post:
      operationId: addPhoto
      requestBody:
        content:
          multipart/form-data:
            schema: { properties: { file: { type: string, contentEncoding: binary } } }
      responses: { '204': { description: Done. } }
