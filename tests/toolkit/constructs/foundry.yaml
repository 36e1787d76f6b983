openapi: 3.1.0
info: { title: Foundry, version: 1.0.0 }
paths:
  /shapes:
    post:
      operationId: cast
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } }
      responses:
        '200': { description: They exist., content: { application/json: { schema: { $ref: '#/components/schemas/Batch' } } } }
        '201':
          description: They are cast.
          headers: { Location: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Batch' } } }
webhooks:
  cooled:
    post:
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Report' } } }
      responses:
        '204': { description: The event is stored. }
components:
  schemas:
    Disc: { type: object, required: [kind], properties: { kind: { type: string } } }
    Bar: { type: object, required: [kind, length], properties: { kind: { type: string }, length: { type: integer } } }
    Shape:
      oneOf: [{ $ref: '#/components/schemas/Disc' }, { $ref: '#/components/schemas/Bar' }]
      discriminator:
        propertyName: kind
        mapping: { disc: '#/components/schemas/Disc', bar: '#/components/schemas/Bar' }
    # Only requests have this union.
    Mould: { oneOf: [{ type: string }, { type: integer }] }
    # A schema has the name of the added variant.
    Unrecognized: { type: object, required: [scrap], properties: { scrap: { type: boolean } } }
    Alloy: { type: object, required: [metal], properties: { metal: { type: string } } }
    Material: { oneOf: [{ $ref: '#/components/schemas/Alloy' }, { $ref: '#/components/schemas/Unrecognized' }] }
    Order:
      type: object
      required: [shape]
      properties: { shape: { $ref: '#/components/schemas/Shape' }, mould: { $ref: '#/components/schemas/Mould' } }
    Batch:
      type: object
      required: [shapes]
      properties:
        shapes: { type: array, items: { $ref: '#/components/schemas/Shape' } }
        material: { $ref: '#/components/schemas/Material' }
    Report:
      type: object
      properties:
        type: { type: string }
        state: { type: string, enum: [full, empty] }
        note: { type: string }
        shape: { $ref: '#/components/schemas/Shape' }
