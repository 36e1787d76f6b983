# Settings that are empty keep the default of the program, which `counterpart-server serve --help` shows.

# Required: the image that you have built from the Containerfile, with its tag or digest.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# The name of the chart's objects, which defaults to the release name. Subcharts of one parent need different names.
fullnameOverride: ""

# More than one needs PostgreSQL and SpiceDB.
replicas: 1

# Required: either `secretName` or `volumeClaim`.
database:
  # A Secret with a URL such as postgres://bundles:PASSWORD@db.example.com/bundles?sslmode=verify-full
  secretName: ""
  key: url
  # PEM of a private authority that verifies the server: --set-file database.authority=ca.pem
  authority: ""
  # Connections of each replica.
  connections: null
  # An existing PersistentVolumeClaim for a SQLite file. It must not be on a network file system.
  volumeClaim: ""

# Without `url`, the embedded checker decides access.
# Before you add `url` to a release that runs on PostgreSQL, upgrade it with `replicas=0` to release the database lock.
spicedb:
  url: ""
  # A Secret with the preshared key.
  token:
    secretName: ""
    key: token
  # PEM of a private authority that verifies SpiceDB: --set-file spicedb.authority=ca.pem
  authority: ""
  timeout: ""

issuer:
  # Required: the OpenID Connect issuer of callers' tokens, as in their claim `iss`.
  url: ""
  audience: ""
  # Other spellings of `url` in tokens, and `at+jwt` to refuse ID tokens.
  aliases: []
  tokenType: ""
  # Claims that each token must have with exactly this text, such as ["hd=example.com"].
  requiredClaims: []
  principalTypeClaim: ""
  # PEM of a private authority that verifies the issuer: --set-file issuer.authority=ca.pem
  authority: ""
  # A JSON Web Key Set, if the server cannot fetch the keys from the issuer: --set-file issuer.keys=jwks.json
  keys: ""

# Grants that are added at each start, such as `platform:plexsphere#admin@user:ada`.
# Removing one here withdraws it, unless the list becomes empty.
relationships: []

# A Secret with the keys of pagination cursors. Without it, they are kept with the database.
cursorKeys:
  secretName: ""
  key: cursor-keys

# An OpenTelemetry collector, such as http://collector:4318.
tracesUrl: ""
outboxInterval: ""
# How long an idle connection stays open. The default of 120s outlasts most load balancers.
idleTimeout: ""
# The size of a request's header section, up to 65536. Raise it if tokens with many groups get status 431.
headerBytes: null
# The beginning of the `type` of problems, such as https://docs.example.org/problems/.
problemTypeBase: ""
# With `false`, every operation responds with 501.
apiEnabled: true
# `text` or `json`
log: json

service:
  type: ClusterIP
  port: 8080

resources:
  requests: { cpu: 100m, memory: 64Mi }

# For a platform that assigns ids itself, such as OpenShift, set `runAsUser`, `runAsGroup` and `fsGroup` to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  fsGroup: 65534
  seccompProfile: { type: RuntimeDefault }

podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
# Further items for the container and the pod, as Kubernetes defines them.
# A variable in `extraEnv` replaces the chart's variable of the same name. Keep the container's port at 8080.
extraEnv: []
extraVolumeMounts: []
extraVolumes: []
