openapi: 3.2.0
info: { title: Catalog, version: 1.0.0 }
servers:
  - url: https://catalog.example/v1
paths:
  /shops/{shop}/products/{id}:
    parameters:
      - { name: shop, in: path, required: true, schema: { type: string } }
      - { name: id, in: path, required: true, schema: { type: integer, format: int64 } }
      - { name: currency, in: query, schema: { type: string } }
      - { name: buyer, in: query, schema: { type: string } }
    get:
      operationId: getProduct
      security: [{ bearer: [] }]
      responses:
        '200':
          description: The product.
          content: { application/json: { schema: { $ref: '#/components/schemas/Product' } } }
        '404':
          description: The product doesn't exist.
          content: { application/json: { schema: { $ref: '#/components/schemas/Failure' } } }
    post:
      operationId: createProduct
      security: [{ bearer: [] }]
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Product' } } }
      responses:
        '201':
          description: The new product.
          content: { application/json: { schema: { $ref: '#/components/schemas/Product' } } }
  /products:
    get:
      operationId: listProducts
      parameters:
        - { name: cursor, in: query, schema: { type: string } }
      responses:
        '200':
          description: A page of small objects.
          content: { application/json: { schema: { $ref: '#/components/schemas/Products' } } }
  /articles:
    get:
      operationId: listArticles
      parameters:
        - { name: cursor, in: query, schema: { type: string } }
      responses:
        '200':
          description: A page of long texts.
          content: { application/json: { schema: { $ref: '#/components/schemas/Articles' } } }
  /offers:
    get:
      operationId: listOffers
      parameters:
        - { name: page, in: query, schema: { type: integer, format: int64 } }
      responses:
        '200':
          description: A numbered page.
          content:
            application/json:
              schema: { type: array, items: { $ref: '#/components/schemas/Product' } }
  /changes:
    get:
      operationId: watchChanges
      responses:
        '200':
          description: An event for each change.
          content:
            text/event-stream:
              itemSchema:
                type: object
                required: [data]
                properties:
                  data:
                    type: string
                    contentMediaType: application/json
                    contentSchema: { $ref: '#/components/schemas/Change' }
components:
  securitySchemes:
    bearer: { type: http, scheme: bearer }
  schemas:
    Product:
      type: object
      required: [id, name, status, price, created, tags, seller]
      properties:
        id: { type: integer, format: int64 }
        name: { type: string }
        status: { type: string, enum: [draft, listed, sold] }
        price: { type: number, format: double }
        created: { type: string, format: date-time }
        tags: { type: array, items: { type: string } }
        seller: { $ref: '#/components/schemas/Seller' }
        note: { type: string }
    Seller:
      type: object
      required: [id, login, verified]
      properties:
        id: { type: integer, format: int64 }
        login: { type: string }
        verified: { type: boolean }
    Products:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Product' } }
        next: { type: string }
    Article:
      type: object
      required: [id, title, text]
      properties:
        id: { type: integer, format: int64 }
        title: { type: string }
        text: { type: string }
    Articles:
      type: object
      required: [items]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Article' } }
        next: { type: string }
    Change:
      type: object
      required: [id, name, stock]
      properties:
        id: { type: integer, format: int64 }
        name: { type: string }
        stock: { type: integer, format: int64 }
    Failure:
      type: object
      required: [code, message]
      properties:
        code: { type: string }
        message: { type: string }
