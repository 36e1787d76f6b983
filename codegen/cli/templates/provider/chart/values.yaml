# Required: the image that you have built from the Containerfile, with its tag or digest.
image: ""
imagePullPolicy: IfNotPresent
imagePullSecrets: []

# The name of the chart's objects, which defaults to the release name. Subcharts of one parent need different names.
fullnameOverride: ""

# Each replica runs the controllers, so keep one unless they can work concurrently.
replicas: 1

# The Secret with the kubeconfig, which the hub delivers. The pod waits for it.
# For one that you have created by hand, set its name and its key.
kubeconfig:
  # Empty for the name of the provider followed by `-kubeconfig`. Otherwise, `spec.secretName` of the Provider.
  secretName: ""
  key: kubeconfig

hub:
  # Receives the heartbeats. If it is empty, none are sent.
  url: http://counterpart-hub.counterpart.svc:8080
  # PEM of a private authority that verifies the hub: --set-file hub.authority=ca.pem
  authority: ""
  # Accepts any certificate of the hub. Only for development.
  insecure: false
  # A Secret with a token for heartbeats, in place of that in the kubeconfig.
  token:
    secretName: ""
    key: token

# The address at which the hub reaches this provider, if it is not that of the Service.
url: ""
# Groups that may bind the API directly, without the checks of the hub.
bindGroups: []

service:
  type: ClusterIP
  port: 8081
clusterDomain: cluster.local

resources:
  requests: { cpu: 50m, memory: 64Mi }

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
# Further items for both containers and the pod, as Kubernetes defines them.
# A variable in `extraEnv` replaces the chart's variable of the same name. Keep the container's port at 8081.
extraEnv: []
extraVolumeMounts: []
extraVolumes: []
