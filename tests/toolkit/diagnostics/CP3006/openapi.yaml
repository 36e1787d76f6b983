openapi: 3.1.0
info: { title: Pets, version: 1.0.1 }
paths: {}
