openapi: 3.1.0
info: { title: Pets, version: 1.0.0 }
paths:
  /pets:
    delete: { operationId: removePets, responses: { '204': { description: Done. } } }
