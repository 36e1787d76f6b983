# The actions that `init --only client` prints for `vendor.yaml`.
overlay: 1.0.0
info: { title: Repairs, version: 1.0.0 }
actions:
  - { target: "$.paths['/messages'].post", update: { responses: { 2XX: { description: Unknown., content: { '*/*': {} } } } } }
  - { target: "$.paths['/port'].delete", update: { responses: { 2XX: { description: Unknown., content: { '*/*': {} } } } } }
  - { target: "$..required[?@ == '@odata.type']", remove: true }
  - { target: "$..properties[?@.contentEncoding == 'binary']", update: { format: binary } }
  - { target: "$.paths['/messages'].post.requestBody.content['multipart/form-data'].schema", update: { properties: { "url": {"type":"string"} } } }
  - { target: "$.components.schemas.Port.properties['name']", update: { writeOnly: false } }
