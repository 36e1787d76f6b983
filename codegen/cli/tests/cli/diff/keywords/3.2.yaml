# Only the keywords that 3.0 doesn't have.
openapi: 3.2.0
$self: https://example.com/api
jsonSchemaDialect: https://json-schema.org/draft/2020-12/schema
info: { title: Pets, version: 1.0.0 }
servers: [{ url: 'https://example.com', name: main }]
security: [{ oauth: [], tls: [] }]
paths:
  /pets:
    query: { responses: { '204': { description: Done. } } }
    additionalOperations:
      PURGE: { parameters: [{ name: age, in: query, schema: { type: integer, maximum: 9 } }], responses: { '204': { description: Done. } } }
    post:
      parameters: [{ name: theme, in: cookie, style: cookie, schema: { type: string } }]
      requestBody: { content: { application/json: { schema: { $ref: '#/components/schemas/Pet' } } } }
      callbacks: { done: { '{$url}': { post: { responses: { '204': { description: Done. } } }, query: { responses: { '204': { description: Done. } } } } } }
      responses:
        '200':
          description: Events.
          content:
            text/event-stream:
              itemSchema:
                type: object
                required: [event, data]
                properties:
                  event: { const: added }
                  id: { type: string }
                  retry: { type: integer, minimum: 1 }
                  data: { type: string, contentMediaType: application/json, contentSchema: { type: integer } }
  /search:
    get:
      parameters: [{ name: all, in: querystring, content: { application/x-www-form-urlencoded: { schema: { type: object } } } }]
      responses: { '204': { description: Done. } }
  /shelves: { $ref: '#/components/pathItems/Shelves' }
webhooks:
  added: { post: { requestBody: { content: { application/jsonl: { itemSchema: { type: integer } } } }, responses: { '204': { description: Done. } } } }
components:
  pathItems:
    Shelves:
      put:
        requestBody: { content: { application/xml: { $ref: '#/components/mediaTypes/Shelf' } } }
        responses:
          '200':
            description: Parts.
            content:
              multipart/mixed:
                schema: { type: array }
                prefixEncoding: [{ contentType: text/plain }]
                itemEncoding: { contentType: multipart/mixed, encoding: { photo: { contentType: image/png } } }
  mediaTypes:
    Shelf: { schema: { type: object, xml: { name: shelf }, properties: { id: { type: integer, xml: { nodeType: attribute } } } } }
  schemas:
    Pet:
      oneOf: [{ $ref: '#/components/schemas/Cat' }, { $ref: '#/components/schemas/Other' }]
      discriminator: { propertyName: kind, defaultMapping: '#/components/schemas/Other' }
    Cat:
      $schema: https://json-schema.org/draft/2020-12/schema
      $anchor: cat
      $defs: { Name: { type: [string, 'null'], contentEncoding: base64 } }
      type: object
      required: [kind]
      properties:
        kind: { const: Cat }
        name: { $ref: '#/components/schemas/Cat/$defs/Name', maxLength: 8 }
        weight: { type: number, exclusiveMinimum: 1, exclusiveMaximum: 9 }
        pair: { type: array, prefixItems: [{ type: string }, { type: integer }], unevaluatedItems: false }
        toys: { type: array, contains: { const: ball }, minContains: 2, maxContains: 4 }
      patternProperties: { '^n-': { type: integer } }
      propertyNames: { maxLength: 20 }
      dependentRequired: { name: [weight] }
      dependentSchemas: { toys: { required: [name] } }
      if: { required: [pair] }
      then: { required: [toys] }
      else: { required: [weight] }
      unevaluatedProperties: false
    Other:
      $dynamicAnchor: other
      type: object
      properties:
        kind: { type: string }
        next: { $dynamicRef: '#other' }
    Unused: { $id: 'https://example.com/unused', $vocabulary: { 'https://example.com/v': true }, type: string }
  securitySchemes:
    tls: { type: mutualTLS, deprecated: true }
    oauth:
      type: oauth2
      oauth2MetadataUrl: https://example.com/m
      flows: { deviceAuthorization: { deviceAuthorizationUrl: 'https://example.com/d', tokenUrl: 'https://example.com/t', scopes: {} } }
