swagger: '2.0'
info: { title: Things, version: 1.0.0 }
host: example.com
paths: {}
