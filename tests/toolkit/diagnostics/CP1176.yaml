openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    post:
      operationId: addPet
      requestBody:
        content:
          application/json:
            schema: { properties: { owner: { properties: { id: { type: integer, readOnly: true } } } } }
      responses: { '204': { description: Done. }, '400': { description: Invalid. } }
