# Each loss here has an action, whose target is a place in Swagger 2.0.
swagger: '2.0'
info: { title: Kilns, version: 1.0.0 }
produces: [application/json]
paths:
  /nested:
    post:
      parameters:
        - { name: body, in: body, schema: { $ref: '#/definitions/Move' } }
        - { name: rows, in: query, type: array, items: { $ref: '#/definitions/Kiln' } }
        - $ref: '#/parameters/Grid'
      responses: { '204': { description: Done. } }
  /kiln:
    get: { responses: { '200': { description: A., schema: { $ref: '#/definitions/Kiln' } } } }
    put: { produces: [text/xml], responses: { '200': { description: A., schema: {} } } }
    post: { responses: { '200': { $ref: '#/responses/Gone' } } }
    delete: { responses: { '404': { description: Missing. } } }
  /photo:
    get: { produces: [application/*], responses: { '200': { $ref: '#/responses/File' } } }
  /shelves/:id:
    get: { security: [{ token: [] }], responses: { '200': { description: A. } } }
  /shelves:
    get: { produces: [application/json], responses: { '200': { description: A. } } }
responses:
  File: { description: A., schema: { type: string } }
parameters:
  Grid: { name: grid, in: query, schema: { type: array, items: { $ref: '#/definitions/Kiln' } } }
definitions:
  Move: { properties: { shelf: {} }, required: [shelve], additionalProperties: false }
  Tree: { properties: { parent: { allOf: [{ $ref: '#/definitions/Tree' }], minProperties: 1 } } }
  Owner: { $ref: '#/definitions/Unwritten' }
  Kiln:
    required: ['@odata.type']
    properties: { '@odata.type': { type: string } }
