get: { operationId: getItems, responses: { '204': { description: Done. } } }
