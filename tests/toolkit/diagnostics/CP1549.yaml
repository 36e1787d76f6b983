openapi: 3.1.0
info: { title: Files, version: 1.0.0 }
paths:
  /file:
    get:
      operationId: getFile
      responses:
        '200': { description: The file., content: { application/*: { schema: { type: string } } } }
