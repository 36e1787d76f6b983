# The fixture that `counterpart-provisioner check` uses without `--fixture`: a directory of the reference provisioner.
kind: managed-resource
type: directory
environment: conformance
good: { mode: '750', note: first }
second: { mode: '700', note: second }
failing: { mode: invalid }
refused: { mode: invalid }
sensitive: [key]
outputs:
  type: object
  additionalProperties: false
  required: [path]
  properties:
    path: { type: string }
    key: { type: string }
