overlay: 1.0.0
info: { title: Corrections, version: 1.0.0 }
actions:
  - { target: "$[?@.title && @.* != 1]", update: { description: Pets. } }
