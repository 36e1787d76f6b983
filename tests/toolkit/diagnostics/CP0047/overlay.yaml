overlay: 1.0.0
info: { title: Limits, version: 1.0.0 }
actions:
  - { target: $.components.schemas.Title, update: { maxLength: 80 } }
