openapi: 3.1.0
info: { title: Values, version: 1.0.0 }
paths:
  /tasks/{name}:
    patch:
      operationId: UpdateTask
      parameters:
        - { name: name, in: path, required: true, schema: { type: string } }
        - { name: limit, in: query, schema: { type: integer, minimum: 1, maximum: 100, default: 20 } }
        - { name: new, in: query, schema: { type: boolean, default: true } }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/TaskPatch' } } }
      responses:
        '200':
          description: The task.
          content: { application/json: { schema: { $ref: '#/components/schemas/Task' } } }
        '404': { description: There is no such task. }
        '409':
          description: It cannot be changed.
          headers: { Retry-After: { schema: { type: integer } } }
          content:
            application/problem+json:
              schema:
                oneOf:
                  - required: [code, holder, until]
                    properties:
                      code: { const: locked }
                      until: { type: integer }
                      holder: { type: string }
                      detail: { type: string }
                  - { required: [code], properties: { code: { const: archived } } }
  /tasks/{name}/comparison:
    post:
      operationId: Compare
      parameters:
        - { name: name, in: path, required: true, schema: { type: string } }
        - { name: since, in: query, required: true, schema: { type: integer, format: int32 } }
        - { name: before, in: query, required: true, schema: { type: integer, format: int64 } }
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [old, new]
              properties: { old: { type: string, format: binary }, new: { type: string, format: binary } }
      responses:
        '200':
          description: The author.
          content: { application/json: { schema: { $ref: '#/components/schemas/Login' } } }
        '409':
          description: It cannot be compared.
          content:
            application/problem+json:
              schema:
                oneOf:
                  - required: [code, from, to]
                    properties: { code: { const: moved }, to: { type: string }, from: { type: string } }
                  - { required: [code], properties: { code: { const: empty } } }
  /rates:
    put:
      operationId: StreamRates
      parameters: [{ name: above, in: query, schema: { type: number, format: decimal } }]
      requestBody:
        content: { application/json: { schema: { properties: { all: { type: boolean } } } } }
      responses:
        '200':
          description: Rates.
          content: { application/jsonl: { schema: { type: number, format: decimal } } }
  /files:
    post:
      operationId: Upload
      requestBody:
        required: true
        content:
          multipart/form-data:
            schema:
              type: object
              required: [name, files]
              properties:
                name: { type: string }
                files: { type: array, items: { type: string, format: binary } }
                tags: { type: array, items: { type: string } }
                cover: { type: string, format: binary }
                note: { type: [string, 'null'] }
      responses:
        '204': { description: Stored. }
  /names:
    post:
      operationId: SendNames
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded: { schema: { $ref: '#/components/schemas/Names' } }
      responses:
        '200':
          description: Numbers.
          content: { application/json: { schema: { $ref: '#/components/schemas/Integers' } } }
components:
  schemas:
    Title: { description: The heading of a task., type: string, minLength: 1, maxLength: 80 }
    Remark: { type: [string, 'null'] }
    Task:
      type: object
      required: [id, owner]
      properties:
        owner: { type: string }
        id: { type: integer, format: int64, minimum: 1 }
        assignee: { type: [string, 'null'] }
        budget: { type: number, format: decimal, minimum: 0, default: 0.10 }
        rates: { type: array, maxItems: 3, items: { $ref: '#/components/schemas/Rate' } }
        place: { type: object, properties: { room: { type: string, pattern: '^[A-Z] <[0-9]+>$' } } }
    UserName: { type: string }
    Login:
      type: object
      required: [user, password]
      properties:
        user: { $ref: '#/components/schemas/UserName' }
        password: { type: string }
        fields: { type: boolean }
    LoginFields:
      type: object
      required: [name, count]
      properties: { name: { type: string }, count: { type: integer } }
    Rate: { type: number, format: decimal, exclusiveMinimum: 0, maximum: 1 }
    TaskPatch:
      type: object
      properties:
        title: { $ref: '#/components/schemas/Title' }
        type: { type: string, format: email }
        size: { type: [integer, 'null'], multipleOf: 5 }
        remark: { $ref: '#/components/schemas/Remark' }
        next: { oneOf: [{ $ref: '#/components/schemas/TaskPatch' }, { type: 'null' }] }
    Names:
      type: object
      properties:
        new: { type: boolean, default: true }
        with_tag: { type: integer, default: 7 }
        tag: { type: string }
        due: { type: [string, 'null'] }
        null_due: { type: boolean }
        self: { type: string }
        2nd: { type: string }
    Integers:
      type: object
      required: [bare, narrow, formatted, large]
      properties:
        bare: { type: integer, minimum: 0 }
        narrow: { type: integer, format: int32, minimum: 0 }
        formatted: { type: integer, format: uint64 }
        large: { type: integer, minimum: 0, maximum: 18446744073709551615 }
