openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /events:
    get:
      responses:
        '200':
          description: Events.
          content:
            text/event-stream: { schema: { properties: { id: { type: string }, data: { type: integer } } } }
