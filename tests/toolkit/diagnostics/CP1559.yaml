openapi: 3.2.0
info: { title: Shop, version: 1.0.0 }
paths:
  /words:
    get:
      operationId: watchWords
      responses:
        '200':
          description: The words.
          content:
            text/event-stream:
              itemSchema:
                properties:
                  data: { type: string, contentMediaType: application/json, contentSchema: { type: string } }
