# Inputs that callers spell in several ways. Each operation responds with what its handler got.
openapi: 3.1.0
info: { title: Callers, version: 1.0.0 }
paths:
  /tasks:
    get:
      operationId: Find
      parameters:
        - { name: ids, in: query, schema: { type: array, items: { type: integer } } }
        - { name: page, in: query, required: true, schema: { $ref: '#/components/schemas/Page' } }
        - { name: filter, in: query, style: deepObject, explode: true, schema: { $ref: '#/components/schemas/Page' } }
        - { name: states, in: query, explode: false, schema: { type: array, items: { enum: [open, done] } } }
        - { name: tags, in: query, explode: false, schema: { type: array, items: { type: string } } }
        - { name: keys, in: query, explode: false, schema: { $ref: '#/components/schemas/Keys' } }
        - { name: days, in: query, explode: false, schema: { type: array, items: { anyOf: [{ type: string, format: date }, { const: today }] } } }
        - { name: category, in: query, content: { application/json: { schema: { $ref: '#/components/schemas/Category' } } } }
        - { name: share, in: query, schema: { type: number, format: float, minimum: 0.1, maximum: 0.9 } }
        - { name: rate, in: query, schema: { type: number, format: float, minimum: 0.123456789 } }
      responses: &responses
        '200': { description: The input., content: { application/json: { schema: {} } } }
        '400': { description: Invalid. }
    post:
      operationId: Submit
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              properties:
                title: { type: string }
                labels: { type: array, items: { type: string } }
                meta: { $ref: '#/components/schemas/Meta' }
                meta[note]: { type: string }
                crew: { type: array, items: { $ref: '#/components/schemas/Meta' } }
                mode: { anyOf: [{ type: string }, { $ref: '#/components/schemas/Meta' }] }
                category: { $ref: '#/components/schemas/Category' }
                keys: { $ref: '#/components/schemas/Keys' }
            encoding: { keys: { explode: false } }
      responses: *responses
    put:
      operationId: Upload
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              additionalProperties: false
              properties:
                labels: { type: array, items: { type: string } }
                meta: { $ref: '#/components/schemas/Meta' }
                crew: { type: array, items: { $ref: '#/components/schemas/Meta' } }
                mode: { anyOf: [{ type: string }, { $ref: '#/components/schemas/Meta' }] }
                category: { $ref: '#/components/schemas/Category' }
                files: { type: array, items: { type: string, format: binary } }
      responses: *responses
    patch:
      operationId: Change
      requestBody:
        required: true
        content:
          application/json:
            schema: { anyOf: [{ $ref: '#/components/schemas/Meta' }, { type: object, additionalProperties: true }] }
      responses: *responses
    delete:
      operationId: Clear
      parameters: [{ name: filter, in: query, required: true, schema: { $ref: '#/components/schemas/Meta' } }]
      responses: *responses
  /reports/{name}.{format}:
    get:
      operationId: Report
      parameters:
        - { name: name, in: path, required: true, schema: { type: string } }
        - { name: format, in: path, required: true, schema: { enum: [csv, gz, tar.gz] } }
      responses: *responses
components:
  schemas:
    Keys: { type: array, items: { type: string, format: uuid } }
    Category:
      type: object
      properties:
        code: { type: string }
        rank: { type: integer }
        parent: { $ref: '#/components/schemas/Category' }
        children: { type: array, items: { $ref: '#/components/schemas/Category' } }
        link: { anyOf: [{ type: string }, { $ref: '#/components/schemas/Category' }] }
        pair: { const: [1, 2] }
    Page:
      type: object
      properties: { size: { type: integer }, sort: { type: array, items: { type: string } } }
    Meta:
      type: object
      properties: { owner: { type: string }, count: { type: integer } }
