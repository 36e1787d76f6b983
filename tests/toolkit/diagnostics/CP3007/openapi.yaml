openapi: 3.1.0
info: { title: Pets, version: 0.9.0 }
paths:
  /pets:
    delete: { operationId: removePets, responses: { '204': { description: Done. } } }
