# A list in each style. `build.rs` has the rules.
openapi: 3.1.0
info: { title: Lists, version: 1.0.0 }
paths:
  /cursor:
    get:
      operationId: byCursor
      parameters:
        - { name: after, in: query, schema: { type: string } }
        - { name: q, in: query, schema: { type: string } }
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  data: { type: [array, 'null'], items: { $ref: '#/components/schemas/Pet' } }
                  meta: { type: object, properties: { next: { type: [string, 'null'] } } }
                  done: { type: boolean }
                  kind: { type: string }
        '410': { description: The cursor has expired. }
  /search:
    post:
      operationId: byBody
      requestBody:
        content:
          application/json:
            schema:
              type: object
              properties:
                text: { type: string }
                page: { type: object, properties: { after: { type: object } } }
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  facets: { type: array, items: { type: string } }
                  hits: { $ref: '#/components/schemas/Pets' }
                  last: { type: object }
  /last:
    get:
      operationId: byLastItem
      parameters: [{ name: starting_after, in: query, schema: { type: integer } }]
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  has_more: { type: boolean }
                  data:
                    type: array
                    items:
                      oneOf:
                        - { type: object, required: [kind], properties: { kind: { const: cat }, id: { type: integer } } }
                        - { type: object, required: [kind], properties: { kind: { const: dog }, id: { type: integer } } }
  /number:
    get:
      operationId: byNumber
      parameters: [{ name: page, in: query, schema: { type: integer } }]
      responses:
        '200':
          description: A page.
          content:
            text/csv: { schema: { type: string } }
            application/json: { schema: { $ref: '#/components/schemas/Pets' } }
        '204': { description: No more pets. }
        '301': { description: Moved., content: { application/json: { schema: { type: object } } } }
  /bracketed:
    get:
      operationId: byBracketedNumber
      parameters:
        - name: page
          in: query
          style: deepObject
          schema: { type: object, properties: { number: { type: integer, default: 1 }, size: { type: integer } } }
      responses:
        '200': { description: A page., content: { application/json: { schema: { $ref: '#/components/schemas/Pets' } } } }
  /count:
    get:
      operationId: byPageCount
      parameters: [{ name: index, in: query, schema: { type: integer, default: 0 } }]
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  pages: { type: integer }
                  result: { type: object, properties: { rows: { type: array, items: { type: string, pattern: '^[a-z]+$' } } } }
  /offset:
    get:
      operationId: byOffset
      parameters:
        - { name: $skip, in: query, schema: { type: integer } }
        - { name: top, in: query, schema: { type: integer } }
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  more: { type: boolean }
                  total: { type: integer }
                  prices: { type: array, items: { type: number, format: decimal } }
  /users:
    get:
      operationId: byStartIndex
      parameters: [{ name: startIndex, in: query, schema: { type: integer, default: 1 } }]
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  totalResults: { type: integer }
                  Resources: { type: array, items: { type: integer } }
  /model:
    get:
      # The tests bring their own rules.
      operationId: model
      parameters:
        - { name: position, in: query, schema: { type: integer } }
        - { name: size, in: query, schema: { type: integer } }
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  items: { type: [array, 'null'], items: { type: integer } }
                  kind: { type: string }
                  next: { type: integer }
                  url: { type: string }
                  more: { type: boolean }
                  total: { type: integer }
                  pages: { type: integer }
  /link:
    get:
      operationId: byLink
      parameters: [{ name: q, in: query, schema: { type: string } }]
      responses:
        '200':
          description: A page.
          headers: { Link: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Pets' } } }
  /continuation:
    get:
      operationId: byHeader
      parameters: [{ name: X-Continuation, in: header, schema: { type: string } }]
      responses:
        '200':
          description: A page.
          content: { application/json: { schema: { $ref: '#/components/schemas/Pets' } } }
  /versioned:
    get:
      operationId: byHeaderUrl
      parameters:
        - { name: api-version, in: query, required: true, schema: { type: string } }
        - { name: q, in: query, schema: { type: string } }
      responses:
        '200':
          description: A page.
          headers: { Next-Page: { schema: { type: string } } }
          content: { application/json: { schema: { $ref: '#/components/schemas/Pets' } } }
  /url:
    get:
      operationId: byUrl
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                properties:
                  value: { type: array, items: { type: [string, 'null'], format: date } }
                  nextLink: { type: string }
components:
  securitySchemes:
    key: { type: apiKey, in: query, name: key }
  schemas:
    Pets: { type: array, maxItems: 100, items: { $ref: '#/components/schemas/Pet' } }
    Pet:
      type: object
      required: [id]
      properties: { id: { type: integer, maximum: 100 }, seen: { type: integer } }
