# Required. The image you built from the Containerfile, including its tag or digest.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# Overrides the name of the chart's objects, which defaults to the release name. Sibling subcharts
# need distinct names.
fullnameOverride: ""

# Every replica runs the controllers, so leave this at 1 unless they're safe to run concurrently.
replicas: 1

# The kubeconfig Secret, normally created by the hub. The pod won't start until it exists.
# If you create the Secret yourself, set its name and key here.
kubeconfig:
  # Defaults to `<provider name>-kubeconfig`. If the Provider sets `spec.secretName`, use that.
  secretName: ""
  key: kubeconfig

hub:
  # Where to send heartbeats. Leave empty to disable them.
  url: http://counterpart-hub.counterpart.svc:8080
  # A private CA certificate (PEM) for verifying the hub: --set-file hub.authority=ca.pem
  authority: ""
  # Skips verification of the hub's TLS certificate. For development only.
  insecure: false
  # A Secret containing a token to use for heartbeats instead of the kubeconfig's token.
  token:
    secretName: ""
    key: token

# The URL the hub uses to reach this provider. Defaults to the Service's URL.
url: ""
# Groups allowed to bind the API directly, bypassing the hub's checks.
bindGroups: []

service:
  type: ClusterIP
  port: 8081
clusterDomain: cluster.local

resources:
  requests: { cpu: 50m, memory: 64Mi }

# On platforms that assign their own IDs, such as OpenShift, set `runAsUser` and `runAsGroup` to
# null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65534
  runAsGroup: 65534
  seccompProfile: { type: RuntimeDefault }

podAnnotations: {}
nodeSelector: {}
tolerations: []
affinity: {}
# Extra environment variables and mounts for both containers, and extra volumes for the pod, in the
# usual Kubernetes format. `extraEnv` overrides chart variables with the same name.
# Keep the container port at 8081.
extraEnv: []
extraVolumeMounts: []
extraVolumes: []
