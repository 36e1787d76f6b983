apiVersion: v2
name: counterpart-server
description: The provider-bundle service, on SQLite or on PostgreSQL, with its embedded checker or with SpiceDB.
type: application
version: 0.1.0
