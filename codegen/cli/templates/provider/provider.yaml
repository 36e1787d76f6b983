# An administrator of the platform applies this in the workspace `root:kedge:system:providers`.
apiVersion: admin.kedge.faros.sh/v1alpha1
kind: Provider
metadata:
  name: quickstart
spec:
  displayName: Quickstart
