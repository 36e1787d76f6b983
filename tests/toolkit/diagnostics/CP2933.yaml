openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /count:
    get:
      responses:
        '200': { description: The count., content: { application/json: { schema: { format: int32 } } } }
