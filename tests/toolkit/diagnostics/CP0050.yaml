swagger: '2.0'
info: { title: Things, version: 1.0.0 }
paths:
  /things:
    get:
      operationId: listThings
      parameters:
        - name: ids
          in: query
          type: array
          items: { type: string }
          collectionFormat: tsv
      responses: { '204': { description: Done. } }
