openapi: 3.1.0
info: { title: Files, version: 1.0.0 }
paths:
  /file:
    get:
      operationId: download
      responses:
        '200': { description: The file., content: { application/octet-stream: {} } }
    post:
      operationId: upload
      requestBody: { required: true, content: { application/octet-stream: {} } }
      responses:
        '200':
          description: The number of bytes received.
          content: { application/json: { schema: { type: integer, format: int32 } } }
        '400': { description: The upload is incomplete. }
