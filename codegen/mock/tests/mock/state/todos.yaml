openapi: 3.1.0
info: { title: To-dos, version: 1.0.0 }
servers: [{ url: "https://todos.example/api" }]
paths:
  /todos:
    get:
      parameters: [{ name: done, in: query, schema: { type: boolean } }]
      responses:
        200:
          description: The to-dos.
          content:
            application/json: { schema: { type: array, items: { $ref: "#/components/schemas/Todo" } } }
    post:
      requestBody: { $ref: "#/components/requestBodies/Todo" }
      responses:
        201:
          description: The new to-do.
          headers: { Location: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: "#/components/schemas/Todo" } } }
        503: { description: Try again later. }
    delete:
      parameters:
        - { name: done, in: query, schema: { type: boolean } }
        - { name: older, in: query, schema: { type: integer } }
      responses: { 204: { description: Deleted. } }
  /todos/{id}:
    parameters: [{ name: id, in: path, required: true, schema: { type: integer } }]
    get:
      responses:
        200: { $ref: "#/components/responses/Todo" }
        404: { $ref: "#/components/responses/Missing" }
    put:
      requestBody: { $ref: "#/components/requestBodies/Todo" }
      responses:
        200: { $ref: "#/components/responses/Todo" }
        404: { $ref: "#/components/responses/Missing" }
    patch:
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                title: { type: string }
                done: { type: boolean }
                note: { type: [string, "null"] }
                labels: { type: object, additionalProperties: { type: [string, "null"] } }
          application/json-patch+json: { schema: { type: array, items: { type: object } } }
      responses:
        200: { $ref: "#/components/responses/Todo" }
        404: { $ref: "#/components/responses/Missing" }
        409: { description: The patch does not fit. }
    delete:
      responses:
        204: { description: Deleted. }
        404: { $ref: "#/components/responses/Missing" }
components:
  requestBodies:
    Todo:
      required: true
      content: { application/json: { schema: { $ref: "#/components/schemas/Todo" } } }
  responses:
    Todo:
      description: The to-do.
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Todo" }
          examples: { milk: { value: { id: 99, title: Milk, createdAt: "2026-03-01T08:00:00Z" } } }
    Missing:
      description: There is no such to-do.
      content:
        application/json:
          schema: { type: object, properties: { message: { type: string, example: No such to-do. } } }
  schemas:
    Todo:
      type: object
      required: [id, title]
      properties:
        id: { type: integer, readOnly: true, example: 99 }
        title: { type: string, example: Milk }
        done: { type: boolean, default: false }
        note: { type: string }
        labels: { type: object, additionalProperties: { type: string } }
        pin: { type: string, writeOnly: true }
        createdAt: { type: string, format: date-time, readOnly: true }
