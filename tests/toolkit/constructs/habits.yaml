# What generators of documents write, and mean in another way.
openapi: 3.1.0
info: { title: Habits, version: 1.0.0 }
paths:
  /jars:
    get:
      operationId: ListJars
      parameters: [{ name: page, in: query, schema: { type: integer } }]
      responses:
        '200':
          description: Jars.
          content: { application/json: { schema: { $ref: '#/components/schemas/Jars' } } }
    post:
      operationId: AddJar
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } }
      responses:
        '202':
          description: Started.
          content: { application/json: { schema: { $ref: '#/components/responses/Started' } } }
        '409':
          description: A circle of references.
          content: { application/json: { schema: { $ref: '#/components/responses/Circle' } } }
  /jars/stream:
    get:
      operationId: WatchJars
      responses:
        '200':
          description: A successful response.(streaming responses)
          content:
            application/json:
              schema:
                type: object
                title: Stream result of Jar
                properties: { result: { $ref: '#/components/schemas/Jar' } }
  /shapes:
    get:
      operationId: WatchShapes
      responses:
        '200':
          description: Shapes.
          content:
            text/event-stream:
              itemSchema:
                type: object
                required: [data]
                properties: { data: { $ref: '#/components/schemas/Shape' } }
  /sizes:
    get:
      operationId: WatchSizes
      responses:
        '200':
          description: Sizes.
          content:
            text/event-stream:
              itemSchema:
                properties: { data: { oneOf: [{ type: integer }, { const: '[DONE]' }] } }
  /notes:
    get:
      operationId: WatchNotes
      responses:
        '200':
          description: Text or JSON.
          content:
            text/event-stream:
              itemSchema:
                properties: { data: { oneOf: [{ type: object }, { type: string }] } }
components:
  responses:
    Started:
      description: Started.
      content:
        application/json: { schema: { required: [task], properties: { task: { type: integer } } } }
    Circle:
      description: Itself.
      content: { application/json: { schema: { $ref: '#/components/responses/Circle' } } }
  schemas:
    Any: { type: object }
    Envelope:
      type: object
      properties: { code: { type: integer }, data: { type: object }, mark: { type: string } }
    Jars:
      allOf:
        - $ref: '#/components/schemas/Envelope'
        - properties:
            data: { type: array, items: { $ref: '#/components/schemas/Jar' } }
            mark: { type: integer }
    Jar:
      type: object
      properties:
        fields: { type: object, additionalProperties: { type: object } }
        glaze: { $ref: '#/components/schemas/Any' }
        maker: { $ref: '#/components/schemas/User' }
        lid: { type: [string, 'null'] }
        price: { type: number, format: decimal }
    Order:
      type: object
      properties:
        extras: { type: object }
        buyers: { type: array, items: { $ref: '#/components/schemas/User' } }
    User:
      type: object
      required: [id]
      properties:
        id: { type: integer, readOnly: true }
        password: { type: string, writeOnly: true }
    Shape:
      oneOf:
        - { title: Round, type: object, required: [radius], properties: { radius: { type: integer } } }
        - { title: Path, type: array, items: { type: integer } }
