required: [id, tags]
properties:
  id: { type: integer, readOnly: true }
  tags: { type: array, items: { type: string } }
