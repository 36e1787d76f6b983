# Settings that are empty keep the default of the program, which `counterpart-hub serve --help` shows.

# Required: the image that you have built from the Containerfile, with its tag or digest.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# The name of the chart's objects, which defaults to the release name. Subcharts of one parent need different names.
fullnameOverride: ""

# All replicas serve requests, and one of them also runs the controllers.
replicas: 2

# Required: a Secret in the namespace of the release, with the kubeconfig of an administrator of kcp.
# Its other keys are mounted next to it, so the kubeconfig can name certificate files by relative paths.
kubeconfig:
  secretName: ""
  key: kubeconfig

# The address at which users reach the hub, such as https://hub.example.com. The Ingress needs it.
publicUrl: ""
# PEM of a private authority that verifies it, for kubeconfigs: --set-file publicAuthority=ca.pem
publicAuthority: ""
# The beginning of the `type` of problems, such as https://docs.example.org/problems/.
problemTypeBase: ""
# Whether the hub passes /clusters/ and the endpoints of exports on to kcp, for kubectl and for `providers.throughHub`.
passThrough: true

issuer:
  # Required: the OpenID Connect issuer of users' tokens, as in their claim `iss`.
  url: ""
  audience: ""
  # Other spellings of `url` in tokens, and `at+jwt` to refuse ID tokens.
  aliases: []
  tokenType: ""
  # Claims that each token must have with exactly this text, such as ["hd=example.com"].
  requiredClaims: []
  # PEM of a private authority that verifies the issuer: --set-file issuer.authority=ca.pem
  authority: ""
  # A JSON Web Key Set, if the hub cannot fetch the keys from the issuer: --set-file issuer.keys=jwks.json
  keys: ""
  # The client with which the portal signs users in, and a Secret with its secret unless it is a public one.
  clientId: ""
  clientSecret:
    secretName: ""
    key: client-secret
  scopes: []
  kubectlClientId: ""
  usernameClaim: ""
  # Set both prefixes, such as "oidc:", and the same in kcp. Otherwise, the issuer can name kcp's administrators.
  usernamePrefix: ""
  groupsClaim: ""
  groupsPrefix: ""
  principalTypeClaim: ""

providers:
  # Whether the kubeconfigs of providers name `publicUrl` instead of kcp. This excludes `serverUrl`.
  throughHub: false
  # The namespace of the providers' pods, which must exist. The hub keeps their kubeconfigs there, and may read and
  # write all of its Secrets. If it is empty, the hub gets no rights in the cluster and delivers nothing.
  namespace: kedge
  # A Secret with the kubeconfig of another cluster, if the providers run there.
  cluster:
    secretName: ""
    key: kubeconfig
  # The hosts that providers may name as their addresses. By default, these are the Services in `namespace`.
  hosts: []
  # PEM of a private authority that verifies providers at https:// addresses: --set-file providers.authority=ca.pem
  authority: ""
  # The address of kcp for providers, if it differs from that in the hub's kubeconfig.
  serverUrl: ""
  # Requests that may wait for one provider at the same time, and that one token may have open at kcp.
  requests: null

# How long an idle connection stays open. The default of 120s outlasts most load balancers.
idleTimeout: ""
# The size of a request's header section, up to 65536. Raise it if tokens with many groups get status 431.
headerBytes: null
requestTimeout: ""
toolTimeout: ""
# `text` or `json`
log: json

service:
  type: ClusterIP
  port: 8080
clusterDomain: cluster.local

# Its host is that of `publicUrl`.
ingress:
  enabled: false
  className: ""
  # A Secret with the certificate of that host.
  tlsSecretName: ""
  annotations: {}

resources:
  requests: { cpu: 100m, memory: 128Mi }

# For a platform that assigns ids itself, such as OpenShift, set `runAsUser` and `runAsGroup` to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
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
