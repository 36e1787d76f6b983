openapi: 3.1.0
info: { title: Unions, version: 1.0.0 }
components:
  schemas:
    # 32 bits, because the oracle rounds a number such as `9223372036854775806E+0`.
    Integer: { type: integer, minimum: -2147483648, maximum: 2147483647 }
    # Every variant matches every object of the others.
    Layout:
      anyOf:
        - type: object
          properties:
            children: { type: array, items: { $ref: '#/components/schemas/Layout' } }
            gap: { $ref: '#/components/schemas/Integer' }
        - type: object
          properties:
            children: { type: array, items: { $ref: '#/components/schemas/Layout' } }
            columns: { $ref: '#/components/schemas/Integer' }
        - type: object
          properties:
            text: { type: string }
    # A required property tells the variants apart, but only after their children.
    Expression:
      oneOf:
        - type: object
          required: [terms, offset]
          properties:
            terms: { type: array, items: { $ref: '#/components/schemas/Expression' } }
            offset: { $ref: '#/components/schemas/Integer' }
        - type: object
          required: [terms, factor]
          properties:
            terms: { type: array, items: { $ref: '#/components/schemas/Expression' } }
            factor: { $ref: '#/components/schemas/Integer' }
        - type: string
    # The variants have different schemas for their children, which declare different properties.
    Mixed:
      anyOf:
        - type: object
          properties:
            children: { type: array, items: { $ref: '#/components/schemas/Mixed' } }
            text: { type: string }
        - type: object
          properties:
            children: { type: array, items: { $ref: '#/components/schemas/Layout' } }
    # The test fills in the variants.
    Wide: {}
    Table: { type: array, items: { $ref: '#/components/schemas/Wide' } }
