openapi: 3.0.3
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      responses: { '204': { description: Done. } }
components:
  schemas:
    Thing: { type: number, exclusiveMinimum: true }
