# Test data for the conformance kit. Keep it in sync with `src/resource.rs`.
kind: managed-resource
type: my-project
good: { text: hello } # valid settings for creating a resource
second: { text: bye } # valid settings for updating it
failing: { text: '' } # settings that make provisioning fail
outputs:
  type: object
  required: [path]
  properties:
    path: { type: string }
