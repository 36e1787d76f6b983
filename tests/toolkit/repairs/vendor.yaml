# Habits of large vendors that stop ordinary calls.
openapi: 3.1.0
info: { title: Kilns, version: 1.0.0 }
paths:
  /messages:
    post:
      operationId: createMessage
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              required: [file]
              properties: { file: { type: string, contentEncoding: binary } }
              oneOf: [{ properties: { url: { type: string } } }]
      responses: { '404': { description: Missing. } }
  /port:
    put:
      operationId: replacePort
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Port' } } }
      responses:
        '200':
          description: The port.
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Port' }
              example: { name: https }
    delete:
      operationId: deletePort
      responses: { '404': { description: Missing. } }
components:
  schemas:
    IntOrString: { type: string, format: int-or-string }
    Port:
      required: [targetPort, '@odata.type']
      properties:
        '@odata.type': { type: string }
        name: { type: string, writeOnly: true }
        targetPort: { $ref: '#/components/schemas/IntOrString' }
