# Paths as grpc-gateway and AutoRest write them.
swagger: '2.0'
info: { title: Conventions, version: 1.0.0 }
produces: [application/json]
paths:
  /v1/{parent=projects/*}/notes:
    get:
      operationId: listNotes
      parameters: [{ name: parent, in: path, required: true, type: string }]
      responses: { 200: { $ref: '#/responses/Echo' } }
  /v1/{name=projects/*}:
    get:
      operationId: getProject
      parameters: [{ $ref: '#/parameters/Name' }]
      responses: { 200: { $ref: '#/responses/Echo' } }
  /v1/{name=projects/*/notes/*}:
    get:
      operationId: getNote
      parameters: [{ $ref: '#/parameters/Name' }]
      responses: { 200: { $ref: '#/responses/Echo' } }
  /v1/{note.name=files/**}:archive:
    post:
      operationId: archive
      parameters: [{ name: note.name, in: path, required: true, type: string }]
      responses: { 200: { $ref: '#/responses/Echo' } }
  /{scope}/providers/locks/{name}:
    get:
      operationId: getLock
      parameters:
        - { name: scope, in: path, required: true, type: string, x-ms-skip-url-encoding: true }
        - $ref: '#/parameters/Name'
      responses: { 200: { $ref: '#/responses/Echo' } }
  /keys/{key}:
    get:
      operationId: getKey
      parameters: [{ name: key, in: path, required: true, type: string, allowReserved: true }]
      responses:
        200:
          description: The key.
          headers: { X-Age: { type: integer, required: true } }
          schema: { type: string, format: key, pattern: '(a)\1' }
x-ms-paths:
  /keys/{key}?export=true:
    get:
      operationId: exportKey
      parameters: [{ name: key, in: path, required: true, type: string }]
      responses: { 200: { $ref: '#/responses/Echo' } }
  /keys/{key}?version={version}&op=old&_overload=old&dummy:
    parameters: [{ $ref: '#/parameters/Op' }]
    get:
      operationId: getOldKey
      parameters:
        - { name: key, in: path, required: true, type: string }
        - { name: version, in: query, required: true, type: integer }
      responses: { 200: { $ref: '#/responses/Echo' } }
parameters:
  Name: { name: name, in: path, required: true, type: string }
  Op: { name: op, in: query, required: true, type: string }
responses:
  Echo: { description: The operation and its parameters., schema: { type: string } }
