# A platform administrator applies this file in the `root:kedge:system:providers` workspace.
apiVersion: admin.kedge.faros.sh/v1alpha1
kind: Provider
metadata:
  name: quickstart
spec:
  displayName: Quickstart
