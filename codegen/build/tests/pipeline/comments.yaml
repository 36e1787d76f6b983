openapi: 3.1.0
info: { title: Pottery, version: 1.0.0 }
paths:
  /pots/{id}:
    parameters:
      - name: id
        in: path
        required: true
        description: "The number on its [foot].\n\nThe sample is `1`."
        schema: { type: integer, minimum: 1 }
    put:
      operationId: PutPot
      summary: Stores a pot.
      parameters: [{ name: wet, in: query, description: Skips drying., schema: { type: boolean } }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Pot' } } }
      responses:
        '200':
          description: All pots.
          content:
            application/json:
              schema: { type: array, items: { $ref: '#/components/schemas/Pot' } }
        '409':
          description: The kiln cannot take it.
          content:
            application/problem+json:
              schema:
                type: object
                required: [code, detail]
                properties:
                  code: { enum: [kiln_full, kiln_hot] }
                  detail: { type: string }
                  hours: { type: integer, description: The time to wait. }
  /photos:
    post:
      operationId: AddPhoto
      parameters:
        - { name: width, in: query, required: true, schema: { type: integer, minimum: 8 } }
        - { name: height, in: query, required: true, schema: { type: integer } }
      requestBody:
        content:
          multipart/form-data:
            schema:
              type: object
              properties: { caption: { type: string, description: Shown below it. } }
      responses: { '204': { description: Added. } }
components:
  schemas:
    Pot:
      type: object
      description: A piece of pottery.
      properties:
        note:
          type: [string, 'null']
          maxLength: 80
          description: "A remark of the <potter>.\n\nCustomers never see it."
        glaze: { $ref: '#/components/schemas/Glaze' }
        top: { $ref: '#/components/schemas/Top' }
    Glaze: { enum: [salt-fired, '', 'a``[b]', "c\nd"] }
    Top:
      oneOf: [{ $ref: '#/components/schemas/Lid' }, { $ref: '#/components/schemas/Cork' }]
      discriminator: { propertyName: kind }
    Lid: { type: object, required: [kind], properties: { kind: { const: flat-lid } } }
    Cork: { type: object, required: [kind], properties: { kind: { const: cork } } }
