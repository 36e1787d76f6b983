swagger: '2.0'
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: createThing
      parameters:
        - { name: thing, in: body, schema: { type: string } }
        - { name: a, in: formData, type: file }
      responses: { '204': { description: Done. } }
