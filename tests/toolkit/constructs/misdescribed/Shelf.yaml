required: [labels, rows]
properties:
  labels: { type: object, additionalProperties: { type: string } }
  rows: { type: array, items: { type: integer }, minItems: 1 }
additionalProperties: { type: integer }
