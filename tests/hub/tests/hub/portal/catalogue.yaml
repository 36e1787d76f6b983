# Twelve providers of an imagined platform. The test adds their addresses and APIs.
assistants:
  displayName: Assistants
  category: AI
  vendor: Acme Labs
  version: 0.9.2
  description: Runs agents that answer questions about your services and act through the tools of other providers, with a budget and a record of every step.
models:
  displayName: Model Gateway
  category: AI
  vendor: Acme Labs
  version: 1.3.0
  description: One address for hosted and local language models, with keys, quotas and usage reports for each team.
postgres:
  displayName: PostgreSQL
  category: Data
  vendor: Data Platform
  version: 2.8.1
  description: Managed databases with replicas, automatic failover and recovery to any point in time. Credentials arrive as a Secret in your workspace.
buckets:
  displayName: Object Storage
  category: Data
  vendor: Data Platform
  version: 1.12.0
  description: Buckets with versioning, rules for retention, and access keys that expire.
backups:
  displayName: Backups
  category: Data
  vendor: Data Platform
  version: 0.7.4
  description: Copies databases and volumes to another region on a schedule, and tests each week that they can be restored.
  dependencies: [{ name: buckets }]
infrastructure:
  displayName: Application Templates
  category: Delivery
  vendor: Platform Team
  version: 3.1.0
  description: Creates a service with its repository, pipeline, database and address from one short object. Your platform team maintains the templates and rolls their updates out to all instances.
pipelines:
  displayName: Pipelines
  category: Delivery
  vendor: Platform Team
  version: 4.0.3
  description: Builds and tests every commit, signs the images, and promotes them from staging to production.
previews:
  displayName: Preview Environments
  category: Delivery
  vendor: Platform Team
  version: 0.4.0
  description: Gives each pull request a copy of your application under an address of its own, and removes it after the merge.
  dependencies: [{ name: infrastructure }]
domains:
  displayName: Domains
  category: Network
  vendor: Edge Team
  version: 1.6.2
  description: DNS records and TLS certificates for your services. Certificates are renewed a month before they expire.
monitoring:
  displayName: Monitoring
  category: Operations
  vendor: Reliability
  version: 5.2.0
  description: Collects metrics, logs and traces of everything in the workspace, and alerts the person on call when an objective is at risk.
costs:
  displayName: Cost Reports
  category: Operations
  vendor: Finance Engineering
  version: 1.0.5
  description: Shows what each service costs per day, and warns before a budget runs out.
vault:
  displayName: Secret Sync
  category: Security
  vendor: Security Team
  version: 2.2.0
  description: Copies secrets from the company's vault into your workspace, and replaces them whenever they are rotated there.
