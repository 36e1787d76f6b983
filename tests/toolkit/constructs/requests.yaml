# Every way in which a request can be wrong. A generated server and a mock must reject them alike.
openapi: 3.1.0
info: { title: Requests, version: 1.0.0 }
x-counterpart:
  notation: 1
  problems:
    discriminator: code
    media-type: application/problem+json
    schema: { $ref: '#/components/schemas/Problem' }
    everywhere: [unauthenticated, internal]
    codes:
      unauthenticated: { status: 401, title: Not authenticated, means: The credentials are missing. }
      internal: { status: 500, title: Internal error, means: The server failed. }
      bad_parameter: { status: 400, title: Bad parameter, means: A parameter is invalid. }
      bad_limit: { status: 400, title: Bad limit, means: The limit is invalid. }
      bad_media: { status: 415, title: Bad media type, means: The media type is not supported. }
      too_large: { status: 413, title: Too large, means: The body is too large. }
      bad_shape: { status: 400, title: Bad shape, means: The body has a wrong type. }
      bad_value: { status: 422, title: Bad value, means: The body breaks a limit. }
      fixed_slug: { status: 409, title: Fixed slug, means: The slug cannot change. }
  faults:
    unauthenticated: unauthenticated
    parameter: { limit: bad_limit, '*': bad_parameter }
    media-type: bad_media
    too-large: too_large
    unreadable: bad_shape
    shape: bad_shape
    constraint: bad_value
    timeout: internal
    panic: internal
    answer: internal
  violations: { into: detail, form: sentences }
security: [{ bearer: [] }, { basic: [] }, { key: [] }]
paths:
  /styles/{simple}/{label}/{matrix}:
    get:
      operationId: Styles
      parameters:
        - { name: simple, in: path, required: true, schema: { type: integer, minimum: 1 } }
        - { name: label, in: path, required: true, style: label, explode: true, schema: { $ref: '#/components/schemas/Numbers' } }
        - { name: matrix, in: path, required: true, style: matrix, schema: { $ref: '#/components/schemas/Point' } }
        - { name: limit, in: query, required: true, schema: { type: integer, format: int32, maximum: 50 } }
        - { name: many, in: query, schema: { $ref: '#/components/schemas/Numbers' } }
        - { name: flat, in: query, explode: false, schema: { $ref: '#/components/schemas/Numbers' } }
        - { name: spaces, in: query, style: spaceDelimited, explode: false, schema: { $ref: '#/components/schemas/Numbers' } }
        - { name: pipes, in: query, style: pipeDelimited, explode: false, schema: { $ref: '#/components/schemas/Numbers' } }
        - { name: deep, in: query, style: deepObject, explode: true, schema: { $ref: '#/components/schemas/Point' } }
        - { name: json, in: query, content: { application/json: { schema: { $ref: '#/components/schemas/Point' } } } }
        - { name: either, in: query, schema: { oneOf: [{ type: integer }, { enum: [all] }] } }
        - { name: flag, in: query, allowEmptyValue: true, schema: { type: boolean } }
        - { name: X-Point, in: header, required: true, explode: true, schema: { $ref: '#/components/schemas/Point' } }
        - { name: day, in: cookie, schema: { type: string, format: date } }
      responses: { '204': { description: Valid. } }
      x-counterpart: { problems: [bad_parameter, bad_limit] }
  /orders:
    post:
      operationId: Order
      requestBody: { required: true, content: { application/json: { schema: { $ref: '#/components/schemas/Order' } } } }
      responses: { '204': { description: Valid. } }
      x-counterpart:
        problems: [bad_media, too_large, bad_shape, bad_value, fixed_slug]
        body-limit: 2000
        reject: [{ member: slug, problem: fixed_slug }]
  /media:
    put:
      operationId: Media
      security: []
      requestBody:
        content:
          text/plain: { schema: { type: integer, maximum: 9 } }
          application/xml: { schema: { $ref: '#/components/schemas/Point' } }
          application/x-www-form-urlencoded:
            encoding: { point: { style: deepObject, explode: true } }
            schema: &form
              type: object
              required: [name]
              properties:
                name: { type: string, minLength: 2 }
                sizes: { type: array, items: { type: integer } }
                point: { $ref: '#/components/schemas/Point' }
          multipart/form-data:
            schema:
              allOf:
                - *form
                - required: [file, stream, level]
                  properties:
                    file: { type: string, format: binary }
                    stream: { type: boolean, const: false }
                    level: { type: integer, enum: [1, 3] }
      responses: { '204': { description: Valid. } }
      x-counterpart: { problems: [bad_media, too_large, bad_shape, bad_value] }
components:
  securitySchemes:
    bearer: { type: http, scheme: bearer }
    basic: { type: http, scheme: basic }
    key: { type: apiKey, in: header, name: X-Key }
  schemas:
    Problem:
      type: object
      required: [code, status]
      properties: { code: { type: string }, status: { type: integer }, detail: { type: string }, instance: { type: string } }
    Numbers: { type: array, maxItems: 2, items: { type: integer } }
    Point:
      type: object
      additionalProperties: false
      required: [x]
      properties: { x: { type: integer }, y: { type: number, exclusiveMinimum: 0, multipleOf: 0.5 } }
    Order:
      type: object
      additionalProperties: false
      required: [kind, id, secret, name]
      dependentRequired: { tags: [level] }
      properties:
        kind: { const: order }
        id: { type: string, format: uuid, readOnly: true }
        secret: { type: string, writeOnly: true }
        name: { type: string, minLength: 2, maxLength: 8, pattern: '^[a-z]+$' }
        mail: { type: [string, 'null'], format: email }
        count: { type: integer, format: uint64, multipleOf: 2 }
        level: { enum: [1, 2] }
        mixed: { enum: [a, 1, true] }
        tags: { type: array, uniqueItems: true, minItems: 1, items: { enum: [a, b] } }
        pair: { type: array, prefixItems: [{ type: boolean }, { type: number, format: float }], items: false, minItems: 1 }
        labels: { type: object, maxProperties: 1, propertyNames: { maxLength: 3 }, additionalProperties: { type: integer } }
        extra: { type: object, properties: { a: {} }, patternProperties: { '^p': { $ref: '#/components/schemas/Point' } } }
        kept: { type: object, properties: { a: { type: object } }, additionalProperties: { type: boolean } }
        one: { oneOf: [{ type: integer }, { type: number, minimum: 2 }, { $ref: '#/components/schemas/Point' }] }
        any: { anyOf: [{ type: string, maxLength: 1 }, { $ref: '#/components/schemas/Numbers' }] }
        not: { type: object, not: { $ref: '#/components/schemas/Point' } }
        payments: { type: array, items: { $ref: '#/components/schemas/Payment' } }
    Payment:
      oneOf: [{ $ref: '#/components/schemas/Card' }, { $ref: '#/components/schemas/Cash' }]
      discriminator: { propertyName: type }
    Cash: { type: object, required: [x], properties: { x: { type: integer } } }
    Card:
      type: object
      required: [type]
      properties: { type: { const: Card }, until: { type: string, format: date-time }, next: { $ref: '#/components/schemas/Payment' } }
      if: { required: [next] }
      then: { required: [until] }
