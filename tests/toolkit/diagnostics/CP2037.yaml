openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /proxy/{path}/raw:
    get:
      operationId: proxy
      parameters: [{ name: path, in: path, required: true, schema: { type: string } }]
      responses: { '200': { description: Any response. } }
      x-counterpart: { pass-through: { rest: path } }
