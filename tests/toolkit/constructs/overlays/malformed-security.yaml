# Adds the malformed shapes to `security.yaml`. Only a client can be generated from them.
overlay: 1.1.0
info: { title: Malformed security, version: 1.0.0 }
x-responses:
  - &done { '204': { description: Done. }, '401': { description: Not signed in. } }
actions:
  - target: $
    update:
      paths:
        /scope: { post: { operationId: scope, security: [{ user: admin }], responses: *done } }
        /nothing: { post: { operationId: nothing, security: null, responses: *done } }
        /empty: { post: { operationId: empty, security: {}, responses: *done } }
        /object: { post: { operationId: object, security: { user: [] }, responses: *done } }
        /text: { post: { operationId: text, security: user, responses: *done } }
        /flag: { post: { operationId: flag, security: true, responses: *done } }
        /names: { post: { operationId: names, security: [user], responses: *done } }
        /nested: { post: { operationId: nested, security: [[]], responses: *done } }
        /hole: { post: { operationId: hole, security: [{ user: [] }, null], responses: *done } }
      webhooks:
        scope: { post: { operationId: on_scope, security: [{ user: admin }], responses: *done } }
        nothing: { post: { operationId: on_nothing, security: null, responses: *done } }
        empty: { post: { operationId: on_empty, security: {}, responses: *done } }
        object: { post: { operationId: on_object, security: { user: [] }, responses: *done } }
        text: { post: { operationId: on_text, security: user, responses: *done } }
        flag: { post: { operationId: on_flag, security: true, responses: *done } }
        names: { post: { operationId: on_names, security: [user], responses: *done } }
        nested: { post: { operationId: on_nested, security: [[]], responses: *done } }
        hole: { post: { operationId: on_hole, security: [{ user: [] }, null], responses: *done } }
