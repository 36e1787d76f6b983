openapi: 3.1.0
info: { title: Billing, version: 1.0.0 }
paths:
  /charges:
    post:
      operationId: CreateCharge
      summary: Adds a charge to the caller's invoice.
      security: [{ login: [charges] }]
      parameters:
        - name: Idempotency-Key
          in: header
          description: Requests with the same key are charged once.
          schema: { type: string }
      requestBody:
        required: true
        content: { application/json: { schema: { $ref: '#/components/schemas/Charge' } } }
      responses:
        '204': { description: The charge is on the invoice. }
        '400': { description: The request is invalid. }
        '401': { description: The token is invalid or has expired. }
        '403': { description: The token lacks the scope. }
        '429': { description: The caller sends too many requests. }
        '504': { description: The charge may or may not be on the invoice. }
components:
  securitySchemes:
    login:
      type: oauth2
      flows:
        clientCredentials: { tokenUrl: 'https://login.example/token', scopes: { charges: Adds charges. } }
  schemas:
    Charge:
      type: object
      required: [purpose, cents]
      properties:
        purpose: { type: string }
        cents: { type: integer, format: int32 }
