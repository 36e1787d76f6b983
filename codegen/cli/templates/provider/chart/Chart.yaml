apiVersion: v2
name: "quickstart"
description: A provider for a Counterpart hub.
type: application
version: 0.1.0
