# The facts that a generated client passes to the runtime: its name, idempotent operations and secret properties.
openapi: 3.1.0
info: { title: Calls, version: 1.0.0 }
paths:
  /searches:
    post: { operationId: orders/search, responses: { '204': { description: Done. } } }
  /orders:
    post:
      operationId: orders/create
      responses:
        '204': { description: Done. }
        '422':
          description: Refused.
          content:
            application/json:
              schema:
                type: object
                properties:
                  title: { type: string }
                  message: { type: string, format: password }
                  errors: { type: array, items: { $ref: '#/components/schemas/Pin' } }
components:
  schemas:
    Pin: { type: string, minLength: 4, x-counterpart: { secret: true } }
