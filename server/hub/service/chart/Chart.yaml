apiVersion: v2
name: counterpart-hub
description: The hub of a platform whose APIs come from independent providers. It needs a kcp control plane.
type: application
version: 0.1.0
