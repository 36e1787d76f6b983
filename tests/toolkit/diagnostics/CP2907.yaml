openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /pin:
    put:
      operationId: setPin
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Pin' } } } }
      responses: { '204': { description: Set. } }
components:
  schemas:
    Pin: { type: string, x-counterpart: { secret: true } }
