apiVersion: v2
name: counterpart-hub
description: A hub for platforms whose APIs come from independent providers. Requires a kcp control plane.
type: application
version: 0.1.0
