// Displays the OpenAPI document of this server.

const METHODS = ["get", "put", "post", "delete", "options", "head", "patch", "trace", "query"];

// The location and the name of a parameter, which can be a reference within the document.
function identity(parameter, description) {
  if (!parameter?.$ref) return `${parameter?.in} ${parameter?.name}`;
  const steps = decodeURIComponent(parameter.$ref).split("/").slice(1);
  const target = steps.reduce((value, step) => value?.[step.replaceAll("~1", "/").replaceAll("~0", "~")], description);
  return identity(target, description);
}

// Copies the parameters of a path into the operations that do not override them. Since OpenAPI 3.1, the viewer would omit a
// shared parameter that is a reference.
function inlineParameters(path, description) {
  const { parameters: shared = [], ...rest } = path;
  for (const method of METHODS.filter((method) => method in rest)) {
    const own = rest[method].parameters ?? [];
    const overridden = own.map((parameter) => identity(parameter, description));
    const inherited = shared.filter((parameter) => !overridden.includes(identity(parameter, description)));
    rest[method] = { ...rest[method], parameters: [...inherited, ...own] };
  }
  return rest;
}

async function show() {
  const response = await fetch("openapi.json");
  const description = await response.json();
  document.title = description.info.title;
  const paths = Object.fromEntries(Object.entries(description.paths).map(([name, path]) => [name, inlineParameters(path, description)]));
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
