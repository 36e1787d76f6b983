openapi: 3.1.0
info: { title: Shop, version: 1.0.0 }
paths:
  /orders:
    post:
      operationId: addOrder
      responses:
        '204': { description: Added. }
        '409':
          description: Too late.
          content:
            application/json:
              schema:
                required: [code]
                properties: { code: { enum: [too_late, TOO_LATE] } }
