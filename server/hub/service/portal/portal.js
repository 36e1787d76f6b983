// The portal. Texts of providers are not trusted, so they only ever become text nodes, never HTML.

const REFRESH_MS = 5000;
const STATES = { enabled: "Enabled", enabling: "Enabling…", disabling: "Disabling…", broken: "Broken" };

const byId = (id) => document.getElementById(id);

function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children.filter(Boolean));
  return node;
}

// Session

let session = JSON.parse(sessionStorage.getItem("session"));

function setSession(fields) {
  session = fields && Object.fromEntries(["token", "org", "workspace"].map((name) => [name, fields.get(name) ?? ""]));
  sessionStorage.setItem("session", JSON.stringify(session));
  // A sign-in link has the token in its fragment, which must not stay in the address bar.
  history.replaceState(null, "", "/");
  render([], []);
  route();
}

// Requests

async function request(method, path, body) {
  const own = session;
  const headers = {
    "Authorization": `Bearer ${session.token}`,
    "X-Kedge-Org": session.org,
    "X-Kedge-Workspace": session.workspace,
    "Content-Type": "application/json",
  };
  for (let count = 1; ; count++) {
    const response = await fetch(path, { method, headers, body: JSON.stringify(body) });
    const content = response.status === 204 ? null : await response.json();
    if (response.ok) return content;
    if (response.status === 401) {
      if (session === own) setSession(null);
      throw new Error("Your token is invalid or has expired. Sign in again.");
    }
    // Only problems that can pass by themselves have this header field.
    const pause = response.headers.get("Retry-After");
    if (!pause || count === 3) {
      const others = content.missing ?? content.dependents;
      throw new Error(`${content.title}: ${content.detail}${others ? ` (${others.join(", ")})` : ""}`);
    }
    await new Promise((resolve) => setTimeout(resolve, pause * 1000));
  }
}

function inWorkspace(path) {
  const [org, workspace] = [session.org, session.workspace].map(encodeURIComponent);
  return `/api/orgs/${org}/workspaces/${workspace}/providers/${path}`;
}

let failedTask = null;

// Shows the error of a task until a task of the same name succeeds.
async function attempt(name, task) {
  try {
    await task();
    if (failedTask === name) byId("error").textContent = "";
  } catch (error) {
    failedTask = name;
    byId("error").textContent = error.message;
  }
}

// Catalogue

let refreshes = 0;
let rendered = "";

const refresh = () => attempt("refresh", async () => {
  const own = ++refreshes;
  const [all, enabled] = await Promise.all([request("GET", "/api/providers"), request("GET", inWorkspace("enabled"))]);
  if (session && own === refreshes) render(all.items, enabled.items);
});

function render(listed, enabled) {
  // Rendering the same content again would take the focus away.
  const content = JSON.stringify([listed, enabled]);
  if (content === rendered) return;
  rendered = content;

  const bindings = new Map(enabled.map((binding) => [binding.provider, binding]));
  // A provider that has been deleted needs a card too, so that the tenant can disable it.
  const deleted = [...bindings.keys()].filter((name) => !listed.some((provider) => provider.name === name));
  const providers = [...listed, ...deleted.map((name) => ({ name, displayName: name }))]
    .map((provider) => ({ ...provider, binding: bindings.get(provider.name) }));
  const categories = [...Map.groupBy(providers, (provider) => provider.category ?? "")]
    .sort(([one], [other]) => !one - !other || one.localeCompare(other));
  byId("providers").replaceChildren(...categories.flatMap(([category, members]) => [
    element("h2", {}, category || "Other"),
    element("div", { className: "cards" }, ...members.map(card)),
  ]));
  if (!providers.length) byId("providers").append("There are no providers yet.");
  byId("pages").replaceChildren(...providers.filter(hasPage).flatMap(links));
}

const hasPage = ({ ready, hasUI, apiExport, binding }) => ready && hasUI && (!apiExport || binding?.state === "enabled");

function links({ name, displayName, children = [] }) {
  const link = (route, text) => element("a", { href: `#/providers/${name}/${route}` }, text);
  return [link("", displayName), ...children.map((child) => link(child.builtinRoute, `› ${child.displayName}`))];
}

function card(provider) {
  const { binding, ready } = provider;
  const icon = provider.iconURL && element("img", { src: provider.iconURL, alt: "", onerror: () => icon.remove() });
  const button = (text, className, action) => element("button", { className, onclick: () => action(provider) }, text);
  const rejected = binding?.rejectedClaims.map(claimName).join(", ");
  return element("article", { id: `provider-${provider.name}` },
    element("h3", {}, icon, provider.displayName),
    element("small", {}, [provider.vendor, provider.version].filter(Boolean).join(" · ")),
    element("p", {}, provider.description),
    element("p", { className: ready ? "good" : "bad" }, ready ? "Ready" : `Not ready: ${provider.notReadyReason ?? "deleted"}`),
    element("p", {}, provider.dependencies?.length && `Requires ${provider.dependencies.join(", ")}`),
    binding && element("p", {}, element("b", {}, STATES[binding.state]), binding.message && `: ${binding.message}`),
    element("p", {}, rejected && `No access to ${rejected}`),
    element("footer", {},
      !binding && provider.apiExport && button("Enable", "enable primary", enable),
      binding?.state === "enabled" && provider.permissionClaims?.length && button("Permissions", "permissions", enable),
      binding && binding.state !== "disabling" && button("Disable", "disable", disable)));
}

// Enable and Disable

const claimName = ({ group, resource }) => (group ? `${resource}.${group}` : resource);

function confirmed(question, details, button) {
  const dialog = document.querySelector("dialog");
  byId("question").textContent = question;
  byId("details").replaceChildren(...details);
  Object.assign(byId("confirm"), button);
  dialog.returnValue = "";
  dialog.showModal();
  return new Promise((resolve) => { dialog.onclose = () => resolve(dialog.returnValue === "yes"); });
}

async function enable({ name, displayName, permissionClaims: claims, binding }) {
  const rejected = binding?.rejectedClaims.map(claimName) ?? [];
  const boxes = claims.map((claim) => element("input", { type: "checkbox", checked: !rejected.includes(claimName(claim)) }));
  const details = [
    element("p", {}, "The provider can read and change the objects of its own API in this workspace. ",
      claims.length && "It also asks for these permissions, and may not work completely without them:"),
    ...claims.map((claim, index) => element("label", {}, boxes[index], ` ${claimName(claim)}: ${claim.verbs.join(", ")}`)),
  ];
  const [question, textContent] = binding ? [`Permissions of ${displayName}`, "Save"] : [`Enable ${displayName}?`, "Enable"];
  if (!await confirmed(question, details, { textContent, className: "primary" })) return;
  const acceptedClaims = claims.filter((_, index) => boxes[index].checked).map(({ group, resource }) => ({ group, resource }));
  await change(`${name}/enable`, { acceptedClaims });
}

async function disable({ name, displayName }) {
  const warning = element("p", { className: "bad" },
    `All objects of this provider in ${session.org} / ${session.workspace} will be deleted. `,
    "Enabling it again does not restore them.");
  const button = { textContent: "Disable and delete", className: "danger" };
  if (await confirmed(`Disable ${displayName}?`, [warning], button)) await change(`${name}/disable`);
}

async function change(path, body) {
  await attempt("change", () => request("POST", inWorkspace(path), body));
  if (session) await refresh();
}

// Pages of providers

// Without `allow-same-origin`, the page can read neither this document nor its storage. It receives a token that is
// only valid for its own backend.
function providerFrame(name, path) {
  const frame = element("iframe", {
    title: name,
    sandbox: "allow-scripts allow-forms allow-popups allow-modals allow-downloads",
    src: `/ui/providers/${name}/${path}`,
  });
  let renewal;
  const sendToken = () => frame.isConnected && attempt("token", async () => {
    clearTimeout(renewal);
    renewal = setTimeout(sendToken, REFRESH_MS);
    const { token, expiresIn } = await request("POST", inWorkspace(`${name}/token`));
    const { org, workspace } = session;
    // The frame has no origin that the message could be restricted to.
    frame.contentWindow?.postMessage({ type: "kedge:context", token, backend: `/services/providers/${name}`, org, workspace }, "*");
    clearTimeout(renewal);
    renewal = setTimeout(sendToken, expiresIn * 1000 / 2);
  });
  frame.onload = sendToken;
  return frame;
}

// Navigation

function route() {
  const link = new URLSearchParams(location.hash.slice(1));
  if (link.has("token")) return setSession(link);
  // No dots or escapes: with `..`, a link could show one provider's page and send it the token of another.
  const page = session && location.hash.match(/^#\/providers\/([a-z0-9-]+)\/([\w/-]*)$/);
  byId("error").textContent = "";
  byId("sign-in").hidden = Boolean(session);
  byId("sign-out").hidden = !session;
  byId("catalogue").hidden = !session || Boolean(page);
  byId("page").hidden = !page;
  byId("page").replaceChildren(...(page ? [providerFrame(page[1], page[2])] : []));
  byId("workspace").textContent = session ? `${session.org} / ${session.workspace}` : "";
  if (!session) return;
  const workspace = `root:kedge:tenants:${session.org}:${session.workspace}`;
  byId("mcp").textContent = `${location.origin}/services/mcpserver/${workspace}/apis/kedge.faros.sh/v1alpha1/mcpservers/default/mcp`;
  refresh();
}

byId("sign-in").onsubmit = (event) => {
  event.preventDefault();
  setSession(new FormData(event.target));
  event.target.reset();
};
byId("sign-out").onclick = () => setSession(null);
addEventListener("hashchange", route);
setInterval(() => session && !document.hidden && refresh(), REFRESH_MS);
route();
