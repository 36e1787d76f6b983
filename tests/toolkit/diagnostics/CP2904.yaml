# also: CP1174
openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: addThing
      requestBody:
        content:
          application/json:
            schema: { properties: { user: { $ref: '#/components/schemas/User' } } }
      responses:
        '200':
          description: The thing.
          content:
            application/json:
              schema:
                $ref: '#/components/schemas/User'
components:
  schemas:
    User: { properties: { password: { type: string, writeOnly: true } } }
