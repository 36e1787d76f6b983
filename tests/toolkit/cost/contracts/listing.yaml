openapi: 3.0.3
info: { title: Listing, version: 1.0.0 }
paths:
  /orders:
    get:
      operationId: listOrders
      responses:
        '200':
          description: ok
          content: { application/json: { schema: { $ref: 'orders.yaml#/components/schemas/Bulk' } } }
