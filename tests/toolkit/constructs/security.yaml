# Every valid shape of `security`, as an operation and as a webhook.
openapi: 3.1.0
info: { title: Vault, version: 1.0.0 }
security: [{ user: [] }]
x-responses:
  - &done { '204': { description: Done. }, '401': { description: Not signed in. } }
paths:
  /unstated: { post: { operationId: unstated, responses: *done } }
  /public: { post: { operationId: public, security: [], responses: *done } }
  /anonymous: { post: { operationId: anonymous, security: [{}], responses: *done } }
  /optional: { post: { operationId: optional, security: [{ user: [] }, {}], responses: *done } }
  /token: { post: { operationId: token, security: [{ user: [] }], responses: *done } }
  /key: { post: { operationId: key, security: [{ key: [] }], responses: *done } }
  /keys: { post: { operationId: keys, security: [{ key: [] }, { tenant: [] }], responses: *done } }
  /either: { post: { operationId: either, security: [{ user: [] }, { key: [] }], responses: *done } }
  /reversed: { post: { operationId: reversed, security: [{ tenant: [] }, { key: [] }, { basic: [] }], responses: *done } }
  /both: { post: { operationId: both, security: [{ user: [], key: [] }], responses: *done } }
  /redundant: { post: { operationId: redundant, security: [{ user: [], key: [] }, { key: [] }], responses: *done } }
  /pair: { post: { operationId: pair, security: [{ user: [] }, { key: [], tenant: [] }], responses: *done } }
  /half: { post: { operationId: half, security: [{ user: [] }, { key: [], session: [] }], responses: *done } }
  /overlapping: { post: { operationId: overlapping, security: [{ user: [], tenant: [] }, { key: [], tenant: [] }], responses: *done } }
  /certified: { post: { operationId: certified, security: [{ user: [] }, { key: [], certificate: [] }], responses: *done } }
webhooks:
  unstated: { post: { operationId: on_unstated, responses: *done } }
  public: { post: { operationId: on_public, security: [], responses: *done } }
  anonymous: { post: { operationId: on_anonymous, security: [{}], responses: *done } }
  optional: { post: { operationId: on_optional, security: [{ user: [] }, {}], responses: *done } }
  token: { post: { operationId: on_token, security: [{ user: [] }], responses: *done } }
  key: { post: { operationId: on_key, security: [{ key: [] }], responses: *done } }
  keys: { post: { operationId: on_keys, security: [{ key: [] }, { tenant: [] }], responses: *done } }
  either: { post: { operationId: on_either, security: [{ user: [] }, { key: [] }], responses: *done } }
  reversed: { post: { operationId: on_reversed, security: [{ tenant: [] }, { key: [] }, { basic: [] }], responses: *done } }
  both: { post: { operationId: on_both, security: [{ user: [], key: [] }], responses: *done } }
  redundant: { post: { operationId: on_redundant, security: [{ user: [], key: [] }, { key: [] }], responses: *done } }
  pair: { post: { operationId: on_pair, security: [{ user: [] }, { key: [], tenant: [] }], responses: *done } }
  half: { post: { operationId: on_half, security: [{ user: [] }, { key: [], session: [] }], responses: *done } }
  overlapping: { post: { operationId: on_overlapping, security: [{ user: [], tenant: [] }, { key: [], tenant: [] }], responses: *done } }
  certified: { post: { operationId: on_certified, security: [{ user: [] }, { key: [], certificate: [] }], responses: *done } }
components:
  securitySchemes:
    user: { type: http, scheme: bearer }
    basic: { type: http, scheme: basic }
    key: { type: apiKey, in: header, name: x-key }
    tenant: { type: apiKey, in: query, name: tenant }
    session: { type: apiKey, in: cookie, name: session }
    certificate: { type: mutualTLS }
