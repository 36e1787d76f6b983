openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: postThings
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema: { type: object, properties: { note: { type: string } } }
            encoding: { note: { contentType: application/xml } }
      responses: { '204': { description: Done. } }
    put:
      operationId: putThings
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: { type: object, properties: { range: { type: array, items: { type: array, items: { type: integer } } } } }
            encoding: { range: { style: form } }
      responses: { '204': { description: Done. } }
