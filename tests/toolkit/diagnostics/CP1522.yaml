openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    post:
      operationId: postThings
      responses: { '202': { description: Begun. } }
webhooks:
  begun:
    post:
      operationId: begun
      callbacks:
        done:
          '{$request.query.url}':
            post: { operationId: done, responses: { '204': { description: Taken. } } }
      responses: { '204': { description: Taken. } }
