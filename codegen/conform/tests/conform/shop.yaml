openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
security: [{ token: [] }]
paths:
  # The first operation needs an id from a later one.
  /orders:
    post:
      operationId: addOrder
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [productId, count]
              properties:
                productId: { type: integer }
                count: { type: integer, minimum: 1, maximum: 9 }
      responses:
        '201': { description: Added., headers: { Location: { required: true, schema: { type: string } } } }
        '400': &refused { description: Refused. }
        '401': *refused
  /orders/{orderId}:
    get:
      operationId: getOrder
      parameters: [{ name: orderId, in: path, required: true, schema: { type: integer } }]
      responses: { '204': { description: Exists. }, '400': *refused, '401': *refused, '404': *refused }
  /products:
    get:
      operationId: listProducts
      security: [{ token: [] }, {}]
      responses:
        '200':
          description: All.
          headers: { X-Total: { schema: { type: integer } } }
          content: { application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Product' } } } }
    post:
      operationId: addProduct
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [name]
              properties:
                name: { type: string, minLength: 1, maxLength: 20 }
                size: { enum: [small, medium, large] }
                note: { type: [string, 'null'] }
      responses:
        '201': &product
          description: The product.
          content: { application/json: { schema: { $ref: '#/components/schemas/Product' } } }
        '400': *refused
        '401': *refused
        '409': *refused
  /products/{productId}:
    parameters: [{ name: productId, in: path, required: true, schema: { type: integer } }]
    get:
      operationId: getProduct
      responses: { '200': *product, '400': *refused, '401': *refused, '404': *refused }
    delete:
      operationId: deleteProduct
      responses: { '204': { description: Deleted. }, '400': *refused, '401': *refused, '404': *refused, '423': *refused }
  /settings:
    put:
      operationId: resetSettings
      responses: { '204': { description: Done. }, '401': *refused }
components:
  securitySchemes:
    token: { type: http, scheme: bearer }
  schemas:
    Product:
      type: object
      required: [id, name]
      properties: { id: { type: integer }, name: { type: string } }
