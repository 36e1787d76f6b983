openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      responses: { '204': { description: Done. } }
    additionalOperations:
      PURGE: { operationId: purgeThings, responses: { '204': { description: Purged. } } }
