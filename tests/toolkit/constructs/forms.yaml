# The target of the forms in `forms.html`.
openapi: 3.1.0
info: { title: Forms, version: 1.0.0 }
paths:
  /forms/profile:
    post:
      operationId: SaveProfile
      security: [{ session: [] }]
      parameters: [{ name: theme, in: cookie, schema: { type: string } }]
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [name]
              properties: &fields
                name: { type: string }
                nickname: { type: string }
                notes: { type: string }
                age: { type: integer }
                public: { type: boolean }
                newsletter: { type: boolean }
                sizes: { type: array, items: { type: integer } }
                birthday: { type: string, format: date }
                color: { enum: [red, green] }
          multipart/form-data:
            schema:
              allOf:
                - { type: object, required: [name], properties: *fields }
                - properties:
                    photo: { type: string, format: binary }
                    scans: { type: array, items: { type: string, format: binary } }
                    crew: { type: array, items: { type: object, properties: { id: { type: string } } } }
      responses: { '204': { description: Saved. }, '400': { description: Invalid. }, '401': { description: No session. } }
components:
  securitySchemes:
    session: { type: apiKey, in: cookie, name: sid }
