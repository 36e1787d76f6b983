# Django REST framework lists JSON, a form and multipart for every request body.
openapi: 3.0.3
info: { title: Notes, version: 1.0.0 }
paths:
  /add:
    post:
      operationId: add
      requestBody:
        required: true
        content:
          multipart/form-data: &note { schema: { $ref: '#/components/schemas/Note' } }
          application/x-www-form-urlencoded: *note
          application/json: *note
      responses: &echo
        '200': { description: The body as JSON., content: { text/plain: { schema: { type: string } } } }
        '201': { description: Makes the schema a response too., content: { application/json: *note } }
        default: { description: Rejected. }
  /edit:
    post:
      operationId: edit
      security: [{ token: [] }]
      requestBody: { content: { application/json: *note, application/x-www-form-urlencoded: *note } }
      responses: *echo
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
  schemas:
    Note:
      type: object
      required: [id, title]
      additionalProperties: true
      properties:
        id: { type: integer, readOnly: true }
        title: { type: string, maxLength: 10 }
        stars: { type: integer, nullable: true, default: 1 }
        type: { type: string, enum: [memo, task], deprecated: true }
        tags: { type: array, items: { type: string } }
        sizes: { type: array, nullable: true, items: { type: integer } }
        place: { type: object, properties: { lines: { type: array, items: { type: object } } } }
