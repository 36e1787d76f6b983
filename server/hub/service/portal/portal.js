// The portal: selects the view for the session and the address, and keeps it up to date.

import { catalogueEvents, loadCatalogue, showCatalogue } from "/portal/catalogue.js";
import { dismissDialogs } from "/portal/dialogs.js";
import { attempt, byId, clearErrors, showError } from "/portal/dom.js";
import { showKinds } from "/portal/kubectl.js";
import { closePage, selectedPage, showPages } from "/portal/pages.js";
import { renewIfDue, session, sessionEvents } from "/portal/session.js";
import { showSignIn, signInFromAddress } from "/portal/sign-in.js";
import { cancelChoice, selectedWorkspace, showNames, showWorkspaces, workspaceEvents } from "/portal/workspaces.js";

const REFRESH_MS = 5000;

function currentView() {
  if (!session) return "sign-in";
  if (!selectedWorkspace() || location.hash === "#/workspaces") return "workspaces";
  return selectedPage() ? "page" : "catalogue";
}

const isInWorkspace = () => ["catalogue", "page"].includes(currentView());

let routes = 0;
// The address for which the view was selected.
let routed = null;

function route() {
  routes++;
  if (routed?.search !== location.search) forgetProviders();
  routed = new URL(location);
  const view = currentView();
  cancelChoice();
  dismissDialogs();
  for (const section of document.querySelectorAll("main > section")) section.hidden = section.id !== view;
  document.querySelector("nav").hidden = !isInWorkspace();
  closePage();
  showHeader();
  if (view === "sign-in") showSignIn();
  else if (view === "workspaces") showWorkspaces();
  else refresh();
  showNames();
}

function showHeader() {
  const { org, workspace } = (session && selectedWorkspace()) ?? {};
  byId("user").textContent ||= session?.user ?? "";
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

function forgetProviders() {
  latest = null;
  showCatalogue(null);
  showKinds([]);
  showPages([]);
}

function leaveWorkspace() {
  const { org, workspace } = selectedWorkspace();
  history.replaceState(null, "", "/#/workspaces");
  clearErrors();
  route();
  showError(`You don't have access to ${org} / ${workspace}.`, "access");
}

async function navigate() {
  // A click on the current page's link must not reload its frame.
  if (routed?.href === location.href) return;
  const before = routes;
  clearErrors();
  await signInFromAddress();
  // A new session has selected its view already.
  if (routes === before) route();
}

sessionEvents.addEventListener("change", () => {
  // The next user must not see what the previous one has typed.
  for (const field of document.querySelectorAll("main :is(input, select)")) field.value = "";
  byId("by-name").open = false;
  byId("user").textContent = "";
  clearErrors();
  forgetProviders();
  route();
});
workspaceEvents.addEventListener("change", navigate);
// The errors stay, since one may say why a link has led elsewhere.
workspaceEvents.addEventListener("default", route);
catalogueEvents.addEventListener("change", refresh);
addEventListener("popstate", navigate);
byId("dismiss").onclick = clearErrors;
// On a slow connection, each new request would otherwise outdate the previous one before its response.
setInterval(() => (document.hidden || latest ? renewIfDue() : refresh()), REFRESH_MS);
navigate();
