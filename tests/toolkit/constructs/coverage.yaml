# Two services, so that one can have real handlers and the other a test double.
openapi: 3.1.0
info: { title: Market, version: 1.0.0 }
paths:
  /orders:
    post:
      operationId: Buy
      tags: [orders]
      parameters: [{ name: count, in: query, required: true, schema: { type: integer } }]
      responses:
        '204': { description: The goods are ordered. }
        '400': { description: The count is invalid. }
        '409': { description: The goods are sold out. }
        '500': { description: The server has failed. }
  /stock:
    get:
      operationId: Look
      tags: [stock]
      parameters: [{ name: count, in: query, required: true, schema: { type: integer } }]
      responses:
        '204': { description: There is enough. }
        '404': { description: There is too little. }
