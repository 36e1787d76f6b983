apiVersion: v2
name: counterpart-server
description: The provider-bundle service, using SQLite or PostgreSQL for storage and the embedded checker or SpiceDB for authorization.
type: application
version: 0.1.0
