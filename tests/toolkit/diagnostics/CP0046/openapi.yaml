openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
x-logo: { $ref: .settings }
paths:
  /things: { get: { operationId: getThings, responses: { '204': { description: Done. } } } }
