swagger: '1.2'
info: { title: Things, version: 1.0.0 }
paths: {}
