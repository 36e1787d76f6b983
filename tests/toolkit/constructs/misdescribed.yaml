# Operations as frameworks describe them. `tests/toolkit/misdescribed/` has what their servers send.
openapi: 3.2.0
info: { title: Misdescribed, version: 1.0.0 }
paths:
  /item:
    get:
      operationId: getItem
      responses:
        '200':
          description: An item.
          content: { application/json: { schema: { $ref: '#/components/schemas/Item' } } }
components:
  schemas:
    Item:
      type: object
      properties:
        name: { type: string }
        stock: { type: integer }
