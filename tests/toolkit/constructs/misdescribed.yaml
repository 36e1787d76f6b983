# Operations as frameworks describe them. `tests/toolkit/misdescribed/` has what their servers send.
openapi: 3.2.0
info: { title: Misdescribed, version: 1.0.0 }
paths:
  /item:
    get:
      operationId: getItem
      responses:
        '200':
          description: An item.
          content: { application/json: { schema: { $ref: '#/components/schemas/Item' } } }
  /enveloped:
    get:
      operationId: getEnveloped
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { $ref: '#/components/schemas/Item' } }
  /empty:
    get:
      operationId: getEmpty
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: object, properties: {}, additionalProperties: false } }
  /values:
    get:
      operationId: getValues
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { $ref: '#/components/schemas/Values' } }
  /payment:
    get:
      operationId: getPayment
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { oneOf: [{ $ref: '#/components/schemas/Card' }, { $ref: '#/components/schemas/Cash' }] } }
  /void:
    get:
      operationId: getVoid
      responses:
        default:
          description: The result.
          content:
            application/json: {}
  /bare:
    get:
      operationId: getBare
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: object } }
  /maybe:
    get:
      operationId: getMaybe
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { anyOf: [{ $ref: '#/components/schemas/Item' }, { type: 'null' }] } }
  /items:
    get:
      operationId: getItems
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: array, items: { $ref: '#/components/schemas/Item' } } }
  /text:
    get:
      operationId: getText
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: string } }
  /state:
    get:
      operationId: getState
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: string, enum: [done, open] } }
  /id:
    get:
      operationId: getId
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: string, format: uuid } }
  /export:
    get:
      operationId: getExport
      responses:
        default:
          description: The result.
          content:
            application/json: { schema: { type: string, format: byte } }
  /file:
    get:
      operationId: getFile
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { type: string, format: byte } }
  /shelf:
    get:
      operationId: getShelf
      responses:
        '200':
          description: The result.
          content:
            application/json: { schema: { $ref: misdescribed/Shelf.yaml } }
  /events/words:
    get:
      operationId: watchWords
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { itemSchema: { $ref: '#/components/schemas/WordEvent' } }
  /events/notes:
    get:
      operationId: watchNotes
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { itemSchema: { $ref: '#/components/schemas/NoteEvent' } }
  /events/item:
    get:
      operationId: watchItem
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { schema: { $ref: '#/components/schemas/Item' } }
  /events/wrapper:
    get:
      operationId: watchWrapper
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { schema: { $ref: '#/components/schemas/Wrapper' } }
  /events/items:
    get:
      operationId: watchItems
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { schema: { type: array, items: { $ref: '#/components/schemas/Item' } } }
  /events/texts:
    get:
      operationId: watchTexts
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { schema: { type: array, items: { type: string } } }
  /events/batches:
    get:
      operationId: watchBatches
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { schema: { type: array, items: { type: array, items: { type: integer } } } }
  /events/wrappers:
    get:
      operationId: watchWrappers
      responses:
        '200':
          description: The result.
          content:
            text/event-stream: { schema: { type: array, items: { $ref: '#/components/schemas/Wrapper' } } }
  /lines:
    get:
      operationId: readLines
      responses:
        '200':
          description: The result.
          content:
            application/jsonl: { schema: { type: array, items: { $ref: '#/components/schemas/Item' } } }
  /counted:
    get:
      operationId: getCounted
      responses:
        '204':
          description: The count.
          headers:
            X-Pagination:
              schema: { type: object, properties: { total: { type: integer }, next: { type: integer } } }
  /stock:
    get:
      operationId: listStock
      parameters: [{ name: after, in: query, schema: { type: string } }]
      responses:
        '200':
          description: A page.
          content: { application/json: { schema: { $ref: '#/components/schemas/Stock' } } }
  /tagged:
    put:
      operationId: putTagged
      requestBody:
        content: { application/json: { schema: { $ref: misdescribed/Tagged.yaml } } }
      responses:
        '200':
          description: The stored value.
          content: { application/json: { schema: { $ref: misdescribed/Tagged.yaml } } }
components:
  schemas:
    Item:
      type: object
      properties:
        name: { type: string }
        stock: { type: integer }
    Values:
      properties:
        price: { type: number }
        weight: { type: number, format: float }
        exact: { type: number, format: decimal }
        count: { type: integer }
        text: { type: string }
        id: { type: string, format: uuid }
        email: { type: string, format: email }
        day: { type: string, format: date }
        at: { type: string, format: date-time }
        time: { type: string, format: time }
        choice: { oneOf: [{ $ref: '#/components/schemas/Sized' }, { $ref: '#/components/schemas/Named' }] }
    Sized:
      required: [kind]
      properties: { kind: { const: sized }, size: { type: integer } }
    Named:
      required: [kind]
      properties: { kind: { const: named } }
    Payment:
      required: [type]
      properties: { type: { type: string } }
      discriminator: { propertyName: type }
    Card:
      allOf: [{ $ref: '#/components/schemas/Payment' }, { properties: { digits: { type: string } } }]
    Cash:
      allOf: [{ $ref: '#/components/schemas/Payment' }, { properties: { till: { type: string } } }]
    Stock:
      required: [items]
      properties:
        items: { type: array, items: { $ref: '#/components/schemas/Item' } }
        next: { type: string }
        error: { type: string }
        code: { type: integer }
    WordEvent:
      properties:
        data: { type: string, contentMediaType: application/json, contentSchema: { type: string } }
    NoteEvent:
      properties:
        data: { contentMediaType: application/json, contentSchema: { type: [string, 'null'] } }
    Wrapper:
      properties: { data: { $ref: '#/components/schemas/Item' }, id: { type: string } }
