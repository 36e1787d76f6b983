openapi: 3.1.0
info: { title: Things, version: 1.0.0 }
paths:
  /report:
    get:
      responses: { '302': { description: The report., content: { application/pdf: {} } } }
