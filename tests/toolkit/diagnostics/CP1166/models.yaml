Pet: { type: object, properties: { kind: { type: string } }, discriminator: { propertyName: kind } }
Cat: { allOf: [{ $ref: '#/Pet' }, { properties: { lives: { type: integer } } }] }
