# Written by `counterpart conform`. Review it before you use it.
overlay: 1.0.0
info: { title: Observed responses, version: 1.0.0 }
actions:
  - target: "$.components.schemas.Project.properties.meta['type']"
    description: "The next action moves these keywords into a union."
    remove: true
  - target: "$.components.schemas.Project.properties.meta"
    description: "GET /project responds with a value of type object."
    update: { anyOf: [{ type: string }, { type: object }] }
  - target: "$.components.schemas.Run.properties.ended['type','format']"
    description: "The next action moves these keywords into a union."
    remove: true
  - target: "$.components.schemas.Run.properties.ended"
    description: "GET /run responds with a value of type string."
    update: { anyOf: [{ type: string, format: date-time }, { type: string }] }
  - target: "$.components.schemas.Run.properties.input['$ref']"
    description: "The next action moves these keywords into a union."
    remove: true
  - target: "$.components.schemas.Run.properties.input"
    description: "GET /run responds with a value of type array."
    update: { anyOf: [{ $ref: "#/components/schemas/Payloads" }, { type: array, items: {} }] }
  - target: "$.components.schemas.Run.properties.owners.items['type']"
    description: "The next action moves these keywords into a union."
    remove: true
  - target: "$.components.schemas.Run.properties.owners.items"
    description: "GET /run responds with a value of type object."
    update: { anyOf: [{ type: string }, { type: object }] }
  - target: "$.components.schemas.User.properties.avatar"
    description: "GET /user responds with null."
    update: { nullable: true }
  - target: "$.components.schemas.TaskPage.properties.tasks.items"
    description: "GET /tasks responds with undeclared properties."
    update: { properties: { id: {}, title: {} } }
  - target: "$.components.schemas.Import"
    description: "GET /import responds with undeclared properties."
    update: { properties: { task_ids: {} } }
  - target: "$.components.responses.Users.content['application/json'].schema"
    description: "The next action replaces this schema."
    remove: true
  - target: "$.components.responses.Users.content['application/json']"
    description: "GET /users responds with 200 and a list of the declared object."
    update: { schema: { type: array, items: { $ref: "#/components/schemas/User" } } }
