overlay: 1.0.0
info: { title: Corrections, version: 1.0.0 }
actions:
  - { target: $.paths.*.get, update: { description: Pets. } }
