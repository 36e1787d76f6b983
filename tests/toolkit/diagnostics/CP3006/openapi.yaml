openapi: 3.1.0
info: { title: Pets, version: 1.0.1 }
paths:
  /animals:
    delete: { operationId: removePets, responses: { '204': { description: Done. } } }
