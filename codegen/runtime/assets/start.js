// Displays the OpenAPI document of this server.

const METHODS = ["get", "put", "post", "delete", "options", "head", "patch", "trace"];

// Copies the parameters of a path into its operations, because the viewer does not resolve references in shared parameters.
function inlineParameters(path) {
  const { parameters: shared = [], ...rest } = path;
  for (const method of METHODS.filter((method) => method in rest)) {
    rest[method] = { ...rest[method], parameters: [...shared, ...(rest[method].parameters ?? [])] };
  }
  return rest;
}

async function show() {
  const response = await fetch("openapi.json");
  const description = await response.json();
  document.title = description.info.title;
  const paths = Object.fromEntries(Object.entries(description.paths).map(([name, path]) => [name, inlineParameters(path)]));
  SwaggerUIBundle({
    spec: { ...description, paths },
    dom_id: "#document",
    deepLinking: true,
    docExpansion: "list",
    defaultModelsExpandDepth: 0,
    displayOperationId: true,
    persistAuthorization: false,
    validatorUrl: null,
    presets: [SwaggerUIBundle.presets.apis],
    layout: "BaseLayout",
  });
}

window.addEventListener("load", show);
