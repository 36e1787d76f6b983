// The way to `kubectl`: the kinds of the enabled providers, and kubeconfigs for the workspace.

import { attempt, byId, element, update } from "/portal/dom.js";
import { request, session } from "/portal/session.js";
import { hasPassThrough } from "/portal/settings.js";
import { selectedWorkspace } from "/portal/workspaces.js";

const hasTls = location.protocol === "https:";
// The kinds of each version of a provider. The list is empty while it is being loaded.
const known = new Map();
let enabled = [];

// Plural names with their groups.
export async function loadKinds({ name }) {
  return (await request("GET", `/api/portal/providers/${name}/kinds`)).items;
}

const keyOf = ({ name, version }) => `${name} ${version}`;

export function showKinds(providers) {
  enabled = providers.filter(({ binding }) => binding?.state === "enabled");
  for (const provider of enabled.filter((own) => !known.has(keyOf(own)))) {
    const key = keyOf(provider);
    known.set(key, []);
    // After a failure, the next refresh of the catalogue asks again.
    loadKinds(provider).then((kinds) => known.set(key, kinds), () => known.delete(key)).then(renderKinds);
  }
  renderKinds();
}

function renderKinds() {
  const row = (provider, kinds) => kinds?.length
    && element("li", {}, `${provider.displayName}: `, ...kinds.flatMap((kind) => [element("code", {}, kind), " "]));
  update(byId("kinds"), enabled.map((provider) => row(provider, known.get(keyOf(provider)))).filter(Boolean));
}

// `credentials` turns the `login` of the response into the user of the kubeconfig.
const download = (credentials) => attempt("kubeconfig", async () => {
  const { org, workspace } = selectedWorkspace();
  const path = `/api/portal/orgs/${encodeURIComponent(org)}/workspaces/${encodeURIComponent(workspace)}/cluster`;
  const { id, authority, login } = await request("GET", path);
  const [server, user] = [new URL(`/clusters/${id}`, location.origin), credentials(login)];
  // Without TLS, kubectl ignores the user. The hub then takes the token as the password in the address.
  if (!hasTls) Object.assign(server, { username: "user", password: user.token });
  // Names can contain hyphens, so only this separator keeps two merged kubeconfigs apart.
  const name = `${org}:${workspace}`;
  const kubeconfig = {
    "apiVersion": "v1",
    "kind": "Config",
    "current-context": name,
    "clusters": [{ name, cluster: { "server": server.href, "certificate-authority-data": authority } }],
    "contexts": [{ name, context: { cluster: name, user: name } }],
    "users": [{ name, user }],
  };
  // JSON is YAML in which no text can become structure.
  const href = URL.createObjectURL(new Blob([JSON.stringify(kubeconfig, null, 2), "\n"], { type: "application/octet-stream" }));
  element("a", { href, download: `${org}-${workspace}.kubeconfig` }).click();
  URL.revokeObjectURL(href);
});

// The plugin has a session of its own. The portal's refresh token cannot be shared: an issuer may accept it only once.
function kubelogin(login) {
  const lack = hasTls ? !login && "a public OIDC client" : "TLS";
  if (lack) throw new Error(`kubelogin requires ${lack}, which isn't configured for this hub. Download the kubeconfig with your token instead.`);
  const args = ["oidc-login", "get-token", `--oidc-issuer-url=${login.issuer}`, `--oidc-client-id=${login.client}`,
    ...login.scopes.filter((scope) => scope !== "openid").map((scope) => `--oidc-extra-scope=${scope}`)];
  return { exec: { apiVersion: "client.authentication.k8s.io/v1", command: "kubectl", args, interactiveMode: "Never" } };
}

byId("with-kubelogin").onclick = () => download(kubelogin);
byId("with-own-token").onclick = () => download(() => ({ token: session.token }));

// The kubeconfigs name the hub as their server.
if (!hasPassThrough) document.querySelectorAll("#kubectl .download").forEach((part) => part.remove());
