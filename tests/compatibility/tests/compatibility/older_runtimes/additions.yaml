# Triggers the HTTP code that depends on a runtime capability.
openapi: 3.1.0
info: { title: Additions, version: 1.0.0 }
x-counterpart: { notation: 1 }
paths:
  /items:
    get:
      operationId: listItems
      security: [{ user: [] }, { key: [] }]
      tags: [items]
      parameters:
        - name: ids
          in: query
          explode: false
          schema: { type: array, items: { type: string, format: uuid } }
        - name: filter
          in: query
          content:
            application/json:
              schema: { $ref: '#/components/schemas/Filter' }
      responses:
        '204': { description: Nothing matches. }
        '409':
          description: The list is locked.
          content:
            application/problem+json:
              schema:
                type: object
                required: [code]
                properties:
                  code: { type: string, enum: [locked, moved] }
                  owner: { type: string }
    post:
      operationId: searchItems
      tags: [items]
      requestBody:
        content:
          application/json: &filter { schema: { $ref: '#/components/schemas/Filter' } }
          application/x-www-form-urlencoded: *filter
          multipart/form-data: *filter
      responses:
        '204': { description: Nothing matches. }
  /items/changes:
    get:
      operationId: watchItems
      tags: [items]
      responses:
        '200':
          description: The changed items.
          content:
            application/json:
              schema: { required: [ids], properties: { ids: { type: array, items: { type: string } } } }
            application/jsonl:
              schema: { type: array, items: { type: string } }
            text/event-stream:
              itemSchema:
                properties:
                  data: { contentMediaType: application/json, contentSchema: { type: string } }
  /items/names:
    get:
      operationId: listNames
      tags: [items]
      parameters: [{ name: cursor, in: query, schema: { type: string } }]
      responses:
        '200':
          description: A page.
          content:
            application/json:
              schema:
                type: object
                required: [names]
                properties:
                  names: { type: array, items: { type: string } }
                  next: { type: string }
      x-counterpart:
        page: { items: /names, next: /next, cursor: { parameter: cursor, position: { type: integer } } }
components:
  securitySchemes:
    user: { type: http, scheme: bearer }
    key: { type: apiKey, in: header, name: x-key }
  schemas:
    Filter:
      type: object
      properties:
        size: { type: integer }
        price: { type: number, format: decimal, maximum: 9999999999999999.99 }
        not: { $ref: '#/components/schemas/Filter' }
