// The portal: selects the view for the session and the address, and keeps it up to date.

import { catalogueEvents, loadCatalogue, showCatalogue } from "/portal/catalogue.js";
import { dismissDialogs } from "/portal/dialogs.js";
import { attempt, byId, showError } from "/portal/dom.js";
import { showKinds } from "/portal/kubectl.js";
import { selectedPage, showPages } from "/portal/pages.js";
import { renewIfDue, session, sessionEvents, setSession } from "/portal/session.js";
import { showSignIn, signInFromAddress } from "/portal/sign-in.js";
import { showNames, showWorkspaces } from "/portal/workspaces.js";

const REFRESH_MS = 5000;

function currentView() {
  if (!session) return "sign-in";
  if (!session.workspace || location.hash === "#/workspaces") return "workspaces";
  return selectedPage() ? "page" : "catalogue";
}

const isInWorkspace = () => ["catalogue", "page"].includes(currentView());

let routes = 0;

function route() {
  routes++;
  const view = currentView();
  dismissDialogs();
  for (const section of document.querySelectorAll("main > section")) section.hidden = section.id !== view;
  document.querySelector("nav").hidden = !isInWorkspace();
  byId("page").replaceChildren();
  showHeader();
  if (view === "sign-in") showSignIn();
  else if (view === "workspaces") showWorkspaces();
  else refresh();
  showNames();
}

function showHeader() {
  const { user = "", org, workspace } = session ?? {};
  byId("user").textContent = user;
  byId("sign-out").hidden = !session;
  byId("workspace").hidden = !workspace;
  byId("workspace").textContent = workspace ? `${org} / ${workspace}` : "";
  const server = `root:kedge:tenants:${org}:${workspace}/apis/kedge.faros.sh/v1alpha1/mcpservers/default/mcp`;
  byId("mcp").textContent = workspace ? `${location.origin}/services/mcpserver/${server}` : "";
}

let latest = null;

// Only the response to the latest request is shown, so that one workspace never shows the providers of another.
const refresh = () => isInWorkspace() && attempt("refresh", async () => {
  const own = latest = loadCatalogue();
  const catalogue = await own.catch((error) => error);
  if (own !== latest) return;
  latest = null;
  if (!isInWorkspace()) return;
  if (catalogue.problem?.code === "not_a_member") return leaveWorkspace();
  if (catalogue instanceof Error) throw catalogue;
  showCatalogue(catalogue);
  showKinds(catalogue.providers);
  showPages(catalogue.providers);
});

function leaveWorkspace() {
  const { org, workspace, ...rest } = session;
  history.replaceState(null, "", "/#/workspaces");
  setSession(rest);
  showError(`You don't have access to ${org} / ${workspace}.`);
}

async function navigate() {
  const before = routes;
  showError("");
  await signInFromAddress();
  // A new session has selected its view already.
  if (routes === before) route();
}

sessionEvents.addEventListener("change", () => {
  latest = null;
  showError("");
  showCatalogue(null);
  showKinds([]);
  showPages([]);
  route();
});
catalogueEvents.addEventListener("change", refresh);
addEventListener("hashchange", navigate);
// On a slow connection, each new request would otherwise outdate the previous one before its response.
setInterval(() => (document.hidden || latest ? renewIfDue() : refresh()), REFRESH_MS);
navigate();
