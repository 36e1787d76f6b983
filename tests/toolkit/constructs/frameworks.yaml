# What FastAPI, ASP.NET and NSwag write.
openapi: 3.1.0
info: { title: Frameworks, version: 1.0.0 }
paths:
  /files/{folder_id}:
    post:
      operationId: upload_files__folder_id__post
      parameters:
        - { name: folder_id, in: path, required: true, schema: { type: string } }
        - { name: limit, in: query, schema: { anyOf: [{ type: integer }, { type: 'null' }] } }
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              properties:
                file: { anyOf: [{ type: string, contentMediaType: application/octet-stream }, { type: 'null' }] }
                note: { anyOf: [{ type: string }, { type: 'null' }] }
      responses:
        '200': { description: What has arrived., content: { application/json: { schema: { type: string } } } }
  /trucks:
    post:
      operationId: addTruck
      requestBody:
        required: true
        content:
          application/json: { schema: { $ref: '#/components/schemas/Truck' } }
          text/json: { schema: { $ref: '#/components/schemas/Truck' } }
          application/*+json: { schema: { $ref: '#/components/schemas/Truck' } }
      responses:
        '200':
          description: The truck.
          content:
            text/plain: { schema: { $ref: '#/components/schemas/Truck' } }
            application/json: { schema: { $ref: '#/components/schemas/Truck' } }
            text/json: { schema: { $ref: '#/components/schemas/Truck' } }
components:
  schemas:
    Vehicle:
      type: object
      additionalProperties: false
      required: [id]
      properties:
        id: { type: [integer, string], format: int32, pattern: '^-?(?:0|[1-9]\d*)$' }
    Truck:
      allOf:
        - $ref: '#/components/schemas/Vehicle'
        - type: object
          additionalProperties: false
          properties:
            load: { type: ['null', number, string], format: double, pattern: '^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?$' }
