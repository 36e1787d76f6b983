kind: managed-resource
type: queue
good: { size: small, retention-days: 7, ordered: true, dead-letters: rejected }
second: { size: large, retention-days: 30, ordered: false }
failing: { size: enormous }
refused: { size: small, retention-days: 0 }
environment: test
sensitive: [password]
outputs:
  type: object
  additionalProperties: false
  required: [address, password]
  properties: { address: { type: string }, password: { type: string } }
