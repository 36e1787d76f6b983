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

// A server's URL with the defaults of its variables.
function defaultUrl(server) {
  return String(server.url).trim().replace(/\{([^{}]*)\}/g, (text, name) => server.variables?.[name]?.default ?? text);
}

// Whether the first segment of a URL without a scheme is a host, such as `api.example`, `localhost:8080` or `{root}`, and not
// a version such as `v1.0`. `counterpart init` finds a service's base path by the same rule.
function looksLikeHost(segment) {
  return segment === "localhost" || (/[.:{]/.test(segment) && !/^(v[\d.]*|\.\.?)$/.test(segment));
}

// Splits a URL into its scheme and host, which are empty if it's relative, and its path.
function splitUrl(url) {
  const [, scheme = "", first, rest] = url.match(/^((?:[^/]*:)?\/\/)?([^/?#]*)([^?#]*)/);
  return scheme || looksLikeHost(first) ? { origin: scheme + first, path: rest } : { origin: "", path: first + rest };
}

function hasOwnOrigin(server) {
  const { origin } = splitUrl(defaultUrl(server));
  try {
    return origin === "" || (origin.includes("//") && new URL(origin, location.href).origin === location.origin);
  } catch {
    return false;
  }
}

// A server's path under the page's directory. The variables in the path can still be changed.
function ownServer(server) {
  const variables = Object.entries(server.variables ?? {});
  const { origin, path } = splitUrl(defaultUrl(server));
  const written = splitUrl(String(server.url).trim());
  // A variable can hold the host together with a part of the path, as in `{root}/v1`.
  const isHostApart = defaultUrl({ ...server, url: written.origin }) === origin;
  const segments = (isHostApart ? written.path : path).split("/").filter((segment) => !["", ".", ".."].includes(segment));
  const url = (new URL(".", location.href).href + segments.join("/")).replace(/\/$/, "");
  const used = variables.filter(([name]) => url.includes(`{${name}}`));
  return { url, description: "This server", ...(used.length > 0 && { variables: Object.fromEntries(used) }) };
}

// Puts the servers with the page's origin first, or else adds `fallback`. The viewer selects the first server, and the page's
// security policy blocks requests to other origins.
function preferOwnServer(object, fallback) {
  if (!Array.isArray(object.servers) || object.servers.length === 0) return object;
  const own = object.servers.filter(hasOwnOrigin);
  const others = object.servers.filter((server) => !hasOwnOrigin(server));
  return { ...object, servers: [...(own.length > 0 ? own : [fallback]), ...others] };
}

// A path or an operation can list servers of its own, but a service has all of its operations under one base path.
function preparePath(path, description) {
  const base = description.servers?.[0] ?? ownServer({ url: "" });
  const prepared = preferOwnServer(inlineParameters(path, description), base);
  for (const method of METHODS.filter((method) => method in prepared)) {
    prepared[method] = preferOwnServer(prepared[method], base);
  }
  return prepared;
}

async function show() {
  const response = await fetch("openapi.json");
  const written = await response.json();
  const description = preferOwnServer(written, ownServer(written.servers?.[0] ?? { url: "" }));
  document.title = description.info.title;
  const paths = Object.entries(description.paths ?? {}).map(([name, path]) => [name, preparePath(path, description)]);
  SwaggerUIBundle({
    spec: { ...description, paths: Object.fromEntries(paths) },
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
