# The fixture for both provisioners in this folder.
kind: managed-resource
type: queue
good: { size: small, owner: shop }
second: { size: large, owner: shop }
failing: { size: huge }
sensitive: [token]
outputs: { type: object, required: [token], properties: { token: { type: string } } }
