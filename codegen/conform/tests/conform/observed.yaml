overlay: 1.0.0
info: { title: Observed responses, version: 1.0.0 }
actions:
  - target: $
    description: "Add schemas for the observed error bodies."
    update:
      definitions:
        ObservedNotFound:
          type: object
          properties: { errors: { type: array, items: { type: string } }, message: { type: string } }
        ObservedConflict: { type: object, properties: { message: { type: string } } }
  - target: "$.responses.Missing"
    description: "GET /cats responds with 404 and application/json, as do other operations that share this response."
    update: { schema: { $ref: "#/definitions/ObservedNotFound" } }
  - target: "$.paths['/mice'].get.responses['404']['$ref']"
    description: "The next action replaces this shared response."
    remove: true
  - target: "$.paths['/mice'].get.responses['404']"
    description: "GET /mice responds with 404 and no body."
    update: { description: Missing }
  - target: "$.paths['/fish'].get.responses['404']['$ref']"
    description: "The next action replaces this shared response."
    remove: true
  - target: "$.paths['/fish'].get.responses['404']"
    description: "GET /fish responds with 404 and text/plain."
    update: { description: Missing, content: { text/plain: { schema: { type: string } } } }
  - target: "$.paths['/orders'].get"
    description: "GET /orders responds with 409 and application/json."
    update: { responses: { "409": { description: Conflict, schema: { $ref: "#/definitions/ObservedConflict" } } } }
  - target: "$.paths['/adoptions'].get"
    description: "GET /adoptions responds with 201 and application/json."
    update: { responses: { "201": { $ref: "#/responses/Pets" } } }
  - target: "$.definitions.Pet.required[?@ == 'name']"
    description: "GET /pets responds without name."
    remove: true
  - target: "$.definitions.Pet.properties.kind"
    description: "GET /pets responds with values that aren't in the enum."
    update: { enum: ["a: \"b\"\u000a#", "yes"] }
  - target: "$.definitions.Pet.properties.kind"
    description: "GET /pets responds with null."
    update: { x-nullable: true, enum: [null] }
  - target: "$.definitions.Pet.properties.owner"
    description: "GET /pets responds with null."
    update: { x-nullable: true }
  - target: "$.definitions.Pet.properties['it\\'s \\\\']"
    description: "GET /pets responds with null."
    update: { x-nullable: true }
