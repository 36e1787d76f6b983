# Describes the resource type to the conformance kit. Change it together with `src/resource.rs`.
kind: managed-resource
type: my-project
good: { text: hello } # settings with which a resource can be created
second: { text: bye } # settings to which it can be changed
failing: { text: '' } # settings with which the work fails
outputs:
  type: object
  required: [path]
  properties:
    path: { type: string }
