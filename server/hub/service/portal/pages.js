// The pages of providers: their links, and the frame that shows one.

import { attempt, byId, element, update } from "/portal/dom.js";
import { TIMEOUT_MS, providersPath, request } from "/portal/session.js";
import { selectedWorkspace } from "/portal/workspaces.js";

const RETRY_MS = 5000;

// The check that runs before a page is opened, or `null`.
let opening = null;

// The page that the address names, or `null`.
export function selectedPage() {
  const [, name, route] = location.hash.match(/^#\/providers\/([a-z0-9-]+)\/(.*)$/) ?? [];
  if (!name) return null;
  // With `..` in any spelling, a link could show one provider's page and send it the token of another.
  // Only the browser's own parser knows all spellings.
  const base = `/ui/providers/${name}/`;
  const url = new URL(base + route, location.origin);
  return url.pathname.startsWith(base) ? { name, url: url.href } : null;
}

export function showPages(providers) {
  update(byId("pages"), providers.filter(({ ready, hasUI, isUsable }) => ready && hasUI && isUsable).flatMap(links));
  const page = selectedPage();
  document.querySelector("nav > a").ariaCurrent = page ? null : "page";
  if (page) showPage(page, providers.find(({ name }) => name === page.name));
}

function links({ name, displayName, children = [] }) {
  const link = (route, text, className) => {
    const node = element("a", { href: `#/providers/${name}/${route.replace(/^\/+/, "")}`, className }, text);
    return Object.assign(node, { ariaCurrent: node.hash === location.hash ? "page" : null });
  };
  // Each provider can have dozens of further pages, so only those of the open one are listed.
  const further = selectedPage()?.name === name ? children : [];
  return [link("", displayName, ""), ...further.map((child) => link(child.builtinRoute, child.displayName, "child"))];
}

export function closePage() {
  opening = null;
  byId("page").replaceChildren();
}

function explain(text) {
  opening = null;
  update(byId("page"), [element("p", { className: "panel" }, text)]);
}

const explainOutage = (displayName) => explain(`Couldn't reach ${displayName}. Its page will open as soon as it's back.`);

async function showPage({ url }, provider) {
  if (!provider?.hasUI) return explain("Page not found.");
  if (!provider.isUsable) return explain(`${provider.displayName} isn't enabled in this workspace, or you don't have permission to use it.`);
  // An open page stays through a short outage, since it may hold input of the user.
  if (opening || byId("page").querySelector("iframe")) return;
  if (!provider.ready) return explain(`${provider.displayName} isn't ready: ${provider.notReadyReason}`);

  const own = opening = isReachable(url);
  const isUp = await own;
  if (own !== opening) return;
  opening = null;
  if (isUp) byId("page").replaceChildren(providerFrame(provider, url));
  else explainOutage(provider.displayName);
}

// A frame doesn't reveal the status of its response, and would show the hub's problem as raw JSON.
async function isReachable(url) {
  const response = await fetch(url, { redirect: "manual", signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => null);
  response?.body?.cancel();
  return response !== null && ![502, 503, 504].includes(response.status);
}

// Without `allow-same-origin`, the page can read neither this document nor its storage. It receives a token that is
// only valid for its own backend.
function providerFrame({ name, displayName }, src) {
  const { org, workspace } = selectedWorkspace();
  const sandbox = "allow-scripts allow-forms allow-popups allow-modals allow-downloads";
  const frame = element("iframe", { title: displayName, sandbox, src });
  let renewal;
  const sendToken = () => frame.isConnected && attempt("token", async () => {
    clearTimeout(renewal);
    renewal = setTimeout(sendToken, RETRY_MS);
    const { token, expiresIn } = await request("POST", providersPath({ org, workspace }, `${name}/token`));
    // The frame has no origin that the message could be restricted to.
    frame.contentWindow?.postMessage({ type: "kedge:context", token, backend: `/services/providers/${name}`, org, workspace }, "*");
    clearTimeout(renewal);
    renewal = setTimeout(sendToken, expiresIn * 1000 / 2);
  });
  frame.onload = async () => {
    sendToken();
    // The user may have followed a link within the frame during an outage.
    if (!await isReachable(src) && frame.isConnected) explainOutage(displayName);
  };
  return frame;
}
