openapi: 3.1.0
info: { title: Bodies, version: 1.0.0 }
paths:
  /form:
    post:
      operationId: sendForm
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema:
              type: object
              required: [name, email, age, public, topic, text]
              properties:
                name: { type: string }
                email: { type: string }
                age: { type: integer, format: int64 }
                public: { type: boolean }
                topic: { type: string }
                text: { type: string }
      responses: &length
        '200':
          description: The length of the text, map or list.
          content: { application/json: { schema: { type: integer, format: int64 } } }
  /map:
    post:
      operationId: sendMap
      requestBody:
        required: true
        content:
          application/x-www-form-urlencoded:
            schema: { type: object, additionalProperties: { type: string } }
      responses: *length
  /xml:
    post:
      operationId: sendXml
      requestBody:
        required: true
        content:
          application/xml:
            schema:
              type: object
              xml: { name: order }
              required: [item]
              properties:
                item:
                  type: array
                  items:
                    type: object
                    required: [id, name, sold]
                    properties:
                      id: { type: integer, format: int64 }
                      name: { type: string }
                      sold: { type: boolean }
      responses: *length
