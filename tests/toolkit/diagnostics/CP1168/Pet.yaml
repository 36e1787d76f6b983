type: object
properties: { kind: { type: string } }
discriminator: { propertyName: kind }
