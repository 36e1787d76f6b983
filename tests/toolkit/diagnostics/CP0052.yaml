swagger: '2.0'
info: { title: Things, version: 1.0.0 }
host: example.com
paths: { /a: { get: { responses: { '204': { description: Done. } } } } }
