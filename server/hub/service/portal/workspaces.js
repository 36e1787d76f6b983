// Lists the user's workspaces, and switches between them.
//
// Only the address says which workspace is open, so that links and the browser's history lead to the right one.

import { attempt, byId, element, onSubmit } from "/portal/dom.js";
import { providersPath, request, session } from "/portal/session.js";

const NAME = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;

let listings = 0;
let lookups = 0;
let choices = 0;

// `change`: the user has chosen a workspace. `default`: their only one was chosen for them.
export const workspaceEvents = new EventTarget();

// The `org` and `workspace` in the address, or `null`.
export function selectedWorkspace() {
  const { org = "", workspace = "" } = Object.fromEntries(new URLSearchParams(location.search));
  return NAME.test(org) && NAME.test(workspace) ? { org, workspace } : null;
}

export const workspaceAddress = (place) => `/?${new URLSearchParams(place)}`;

// Turns the user's input into the name of an organization or a workspace.
export function parseName(text) {
  const name = text.toLowerCase();
  if (NAME.test(name)) return name;
  throw new Error(`"${text}" isn't a valid name. Use up to 63 letters, digits and hyphens, with no hyphen at either end.`);
}

// The names that an administrator needs for a role binding. They often differ from the name in the header.
export function showNames() {
  const own = ++lookups;
  const places = [...document.querySelectorAll(".names")];
  for (const place of places) place.replaceChildren();
  if (!session) return;
  attempt("names", async () => {
    const { name, groups } = await request("GET", "/api/portal/user");
    if (own !== lookups) return;
    byId("user").textContent ||= name;
    const code = (text) => element("code", {}, text);
    for (const place of places) {
      place.append("In role bindings, your username is ", code(name), " and your groups are ", ...groups.flatMap((group) => [code(group), " "]));
    }
  });
}

export function showWorkspaces() {
  byId("workspace-list").replaceChildren();
  byId("workspace-note").textContent = "Looking for your workspaces…";
  return attempt("workspaces", async () => {
    const before = choices;
    const list = await load("").catch((error) => {
      byId("workspace-note").textContent = "";
      byId("by-name").open = true;
      throw error;
    });
    // With one workspace there is nothing to choose, unless the user has asked for the list or entered a name.
    if (list?.complete && list.items.length === 1 && location.hash !== "#/workspaces" && choices === before) {
      await enter({ org: list.items[0].org, workspace: list.items[0].name }, "default");
    }
  });
}

// Shows the workspaces of one organization or of all. Returns nothing if the list is out of date.
async function load(organization) {
  const own = ++listings;
  const list = await request("GET", `/api/workspaces${organization && `?${new URLSearchParams({ organization })}`}`);
  if (own !== listings || byId("workspaces").hidden) return;
  byId("workspace-note").textContent = note(list, organization);
  byId("by-name").open ||= !list.complete || !list.items.length;
  byId("workspace-list").replaceChildren(...[...Map.groupBy(list.items, ({ org }) => org)].map(([org, members]) =>
    element("div", { role: "group", ariaLabel: org }, element("h2", {}, org), ...members.map(choice))));
  return list;
}

function note({ items, complete }, organization) {
  if (!complete) return `This list may be incomplete because there are too many workspaces or some are unavailable. Enter ${organization ? "the workspace name" : "your organization"} below.`;
  if (items.length) return "Choose a workspace.";
  return `You don't have any workspaces ${organization ? `in ${organization}` : "yet"}. Ask an administrator for access.`;
}

function choice({ org, name }) {
  const selected = selectedWorkspace();
  const ariaCurrent = String(selected?.org === org && selected.workspace === name);
  const onclick = () => attempt("workspaces", () => enter({ org, workspace: name }));
  return element("button", { value: `${org}/${name}`, ariaCurrent, onclick }, name);
}

// Discards a choice for which the hub hasn't responded yet.
export function cancelChoice() {
  choices++;
}

// The workspace only changes when the hub has accepted it, and the user hasn't chosen anything else since.
async function enter(place, event = "change") {
  const own = ++choices;
  const failure = await request("GET", providersPath(place, "enabled")).then(() => null, (error) => error);
  if (own !== choices) throw new DOMException("The choice is out of date.", "AbortError");
  if (failure) throw failure;
  if (location.hash === "#/workspaces") history.pushState(null, "", workspaceAddress(place));
  else history.replaceState(null, "", workspaceAddress(place) + location.hash);
  workspaceEvents.dispatchEvent(new Event(event));
}

onSubmit(document.querySelector("#by-name form"), "workspaces", ({ org, workspace }) =>
  (workspace ? enter({ org: parseName(org), workspace: parseName(workspace) }) : load(parseName(org))));
