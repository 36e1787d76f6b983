// Lists the user's workspaces, and switches between them.

import { attempt, byId, element, onSubmit } from "/portal/dom.js";
import { providersPath, request, session, setSession } from "/portal/session.js";

let listings = 0;
let lookups = 0;

// The names that an administrator needs for a role binding. They often differ from the name in the header.
export function showNames() {
  const own = ++lookups;
  const places = [...document.querySelectorAll(".names")];
  for (const place of places) place.replaceChildren();
  if (!session) return;
  attempt("names", async () => {
    const { name, groups } = await request("GET", "/api/portal/user");
    if (own !== lookups) return;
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
    const list = await load("").catch((error) => {
      byId("workspace-note").textContent = "";
      byId("by-name").open = true;
      throw error;
    });
    // With one workspace there is nothing to choose, unless the user has asked for the list.
    if (list?.complete && list.items.length === 1 && location.hash !== "#/workspaces") {
      await enter(list.items[0].org, list.items[0].name);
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
  const ariaCurrent = String(session.org === org && session.workspace === name);
  const onclick = () => attempt("workspaces", () => enter(org, name));
  return element("button", { value: `${org}/${name}`, ariaCurrent, onclick }, name);
}

// The workspace only changes when the hub has accepted it.
async function enter(org, workspace) {
  await request("GET", providersPath({ org, workspace }, "enabled"));
  if (!session) return;
  if (location.hash === "#/workspaces") history.pushState(null, "", "/");
  setSession({ ...session, org, workspace });
}

onSubmit(document.querySelector("#by-name form"), "workspaces", ({ org, workspace }) =>
  (workspace ? enter(org, workspace) : load(org)));
