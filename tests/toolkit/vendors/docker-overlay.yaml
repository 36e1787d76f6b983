overlay: 1.0.0
info: { title: Values that the docker command sends against its document, version: 1.0.0 }
actions:
  - { target: $.definitions.HostConfig..LogConfig.properties.Type.enum, remove: true }
  - { target: $.definitions.HostConfig..CgroupnsMode.enum, remove: true }
  - { target: $.definitions.Resources.properties.MemorySwappiness.minimum, remove: true }
