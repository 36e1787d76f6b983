openapi: 3.1.0
info: { title: Chat, version: 1.0.0 }
paths:
  /socket:
    get: { operationId: connect, responses: { '101': { description: Switched. } } }
