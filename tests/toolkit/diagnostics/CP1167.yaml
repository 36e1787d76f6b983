openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      responses:
        '200':
          description: A thing.
          content:
            application/json:
              schema:
                type: object
                properties: { kind: { type: string }, tricks: { type: integer } }
                discriminator: { propertyName: kind, mapping: { cat: Cat } }
components:
  schemas:
    Cat: { type: object, properties: { kind: { type: string }, lives: { type: integer } } }
