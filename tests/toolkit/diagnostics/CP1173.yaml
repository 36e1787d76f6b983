openapi: 3.1.0
info: { title: Kilns, version: 1.0.0 }
paths:
  /kiln:
    get:
      operationId: getKiln
      responses:
        '200':
          description: The kiln.
          content:
            application/json:
              schema: { required: ['@odata.type'], properties: { '@odata.type': { type: string } } }
