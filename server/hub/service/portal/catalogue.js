// The cards of the providers, with the actions that the user may take.

import { askForClaims, askToDisable, claimName } from "/portal/dialogs.js";
import { attempt, byId, element, showError, update } from "/portal/dom.js";
import { loadKinds } from "/portal/kubectl.js";
import { providersPath, request, session } from "/portal/session.js";

const STATES = {
  enabled: { text: "Enabled", tone: "good" },
  enabling: { text: "Enabling…", tone: "new" },
  disabling: { text: "Disabling…", tone: "warn" },
  broken: { text: "Broken", tone: "bad" },
};
const COLOURS = 6;

// `{ providers, mayEnable, mayDisable }`, or `null` while it is being loaded.
let catalogue = null;
// Providers for which a request is running.
const busy = new Set();
const brokenIcons = new Set();

// `change`: the user has changed the workspace's providers.
export const catalogueEvents = new EventTarget();

// Each provider gets its `binding` in the workspace, and `isUsable`.
export async function loadCatalogue() {
  const { items, usable, mayEnable, mayDisable } = await request("GET", providersPath(session, "enabled"));
  // Read second, so that it has every claim that a binding reports as undecided.
  const all = await request("GET", "/api/providers");
  const bindings = new Map(items.map((binding) => [binding.provider, binding]));
  // A provider that has been deleted needs a card too, so that the tenant can disable it.
  // One on a broken shard is missing as well, and its tenants must not give up their objects because it looks deleted.
  const reason = (name) => (bindings.get(name).state === "broken" ? "deleted" : "unavailable");
  const unlisted = [...bindings.keys()].filter((name) => !all.items.some((provider) => provider.name === name))
    .map((name) => ({ name, displayName: name, notReadyReason: reason(name), dependencies: [], permissionClaims: [] }));
  const providers = [...all.items, ...unlisted]
    .sort((one, other) => !one.category - !other.category
      || categoryOf(one).localeCompare(categoryOf(other)) || one.displayName.localeCompare(other.displayName))
    .map((provider) => ({ ...provider, binding: bindings.get(provider.name), isUsable: usable.includes(provider.name) }));
  return { providers, mayEnable, mayDisable };
}

export function showCatalogue(next) {
  catalogue = next;
  render();
}

const categoryOf = (provider) => provider.category || "Other";
const categories = () => [...new Set(catalogue?.providers.map(categoryOf))];
const find = (name) => catalogue?.providers.find((provider) => provider.name === name);
const displayNames = (names) => names.map((name) => find(name)?.displayName ?? name).join(", ");
const isActive = (name) => ["enabled", "enabling"].includes(find(name)?.binding?.state);
const missingFor = ({ dependencies }) => dependencies.filter((name) => !isActive(name));
const dependentsOf = ({ name }) => catalogue.providers
  .filter((other) => other.name !== name && isActive(other.name) && other.dependencies.includes(name))
  .map((other) => other.name);

// All categories share one grid. With a row for each, small categories would leave most of the page empty.
function render() {
  update(byId("category"), [new Option("All categories", ""), ...categories().map((name) => new Option(name))]);
  const [category, search] = [byId("category").value, byId("search").value.trim().toLowerCase()];
  const matches = (provider) => (!category || categoryOf(provider) === category)
    && [provider.name, provider.displayName, provider.description, provider.vendor].join(" ").toLowerCase().includes(search);
  const shown = catalogue?.providers.filter(matches) ?? [];
  update(byId("providers"), shown.map(card));
  const text = summary(shown);
  if (byId("summary").textContent !== text) byId("summary").textContent = text;
}

function summary(shown) {
  if (!catalogue) return "";
  if (!catalogue.providers.length) return "There are no providers yet.";
  if (!shown.length) return "No matching providers.";
  const count = `${shown.filter(({ binding }) => binding?.state === "enabled").length} of ${shown.length} enabled.`;
  return catalogue.mayEnable ? count : `${count} You don't have permission to enable providers here.`;
}

function card(provider) {
  const { name, displayName, binding, ready, dependencies } = provider;
  const undecided = binding?.undecidedClaims.map(claimName) ?? [];
  const rejected = binding?.rejectedClaims.map(claimName).filter((claim) => !undecided.includes(claim)) ?? [];
  const missing = missingFor(provider);
  const note = (className, text) => text && element("p", { className: `note ${className}` }, text);
  const state = binding && STATES[binding.state];
  return element("article", { id: `provider-${name}`, tabIndex: -1, ariaLabel: displayName },
    element("div", { className: "heading" },
      icon(provider),
      element("div", {},
        element("h2", {}, displayName),
        element("small", {}, [provider.category, provider.vendor, provider.version].filter(Boolean).join(" · ")))),
    provider.description && element("p", {}, provider.description),
    missing.length
      ? note("warn", `Enable ${displayNames(missing)} first.`)
      : note("", dependencies.length && `Requires ${displayNames(dependencies)}`),
    note("", rejected.length && `No access to ${rejected.join(", ")}`),
    note("", binding?.state === "enabled" && provider.apiExport && !provider.isUsable && "You don't have permission to use this provider."),
    note("warn", undecided.length ? `Review needed: this provider is requesting new access to ${undecided.join(", ")}` : binding?.message),
    note("bad", !ready && `Not ready: ${provider.notReadyReason}`),
    element("footer", {},
      state ? element("span", { className: `badge ${state.tone}` }, state.text) : ready && element("small", {}, "Ready"),
      ...buttons(provider)));
}

// The initial takes the place of an icon that is missing or does not load.
function icon(provider) {
  const className = `icon colour-${categories().indexOf(categoryOf(provider)) % COLOURS}`;
  const src = provider.iconURL;
  const onerror = () => {
    brokenIcons.add(src);
    render();
  };
  const image = src && !brokenIcons.has(src) && element("img", { src, alt: "", onerror });
  return element("span", { className, ariaHidden: "true" }, [...provider.displayName][0]?.toUpperCase(), image);
}

function buttons(provider) {
  const { name, apiExport, binding, permissionClaims } = provider;
  const { mayEnable, mayDisable } = catalogue;
  const button = (text, className, action, properties) =>
    element("button", { className, disabled: busy.has(name), onclick: () => action(find(name)), ...properties }, text);
  const blocked = missingFor(provider).length > 0 && { className: "enable blocked", disabled: true };
  const needsDecision = binding?.undecidedClaims.length > 0;
  return [
    mayEnable && !binding && apiExport && button("Enable", "enable primary", enable, blocked),
    mayEnable && binding?.state === "enabled" && permissionClaims.length
      && button("Permissions", needsDecision ? "permissions primary" : "permissions", enable),
    mayDisable && binding && binding.state !== "disabling" && button("Disable", "disable", disable),
  ];
}

async function enable(provider) {
  const path = providersPath(session, `${provider.name}/enable`);
  const reason = obstacle(provider, { missing: missingFor(provider) });
  if (reason) return showError(reason, "change");
  const isStillHere = rememberPlace();
  // The decision does not depend on the kinds, so it can do without them.
  const kinds = provider.binding ? [] : await whileBusy(provider, () => loadKinds(provider).catch(() => []));
  if (!isStillHere()) return;
  const acceptedClaims = await askForClaims(provider, kinds);
  if (!acceptedClaims) return;
  // The hub grants the verbs that the provider declares now, which must be those that the user has seen.
  if (JSON.stringify(find(provider.name)?.permissionClaims) !== JSON.stringify(provider.permissionClaims)) {
    return showError(`${provider.displayName} just changed its requested permissions. Please review them again.`, "change");
  }
  await change(provider, path, { acceptedClaims });
}

async function disable(provider) {
  const path = providersPath(session, `${provider.name}/disable`);
  const reason = obstacle(provider, { dependents: dependentsOf(provider) });
  if (reason) return showError(reason, "change");
  const isStillHere = rememberPlace();
  // A provider that is broken must stay removable, so the question can do without the numbers.
  const counts = await whileBusy(provider, () => countObjects(provider).catch(() => null));
  if (!isStillHere()) return;
  if (await askToDisable(provider, session, counts)) await change(provider, path);
}

async function countObjects({ name }) {
  const [org, workspace] = [session.org, session.workspace].map(encodeURIComponent);
  return (await request("GET", `/api/inventory/orgs/${org}/workspaces/${workspace}/providers/${name}`)).items;
}

// Returns a function that tells whether the user is still on this page of this workspace.
function rememberPlace() {
  const [page, place] = [location.hash, providersPath(session, "")];
  return () => session && location.hash === page && providersPath(session, "") === place;
}

// Why a provider cannot be enabled or disabled, from the catalogue or from a problem of the hub.
function obstacle({ displayName }, { missing, dependents }) {
  if (missing?.length) return `To enable ${displayName}, first enable ${displayNames(missing)}.`;
  if (dependents?.length) return `${displayName} is required by ${displayNames(dependents)}, which you must disable first.`;
  return null;
}

async function change(provider, path, body) {
  await whileBusy(provider, () => attempt("change", () => request("POST", path, body).catch((error) => {
    // Another user may have changed the workspace since the catalogue was loaded.
    const reason = obstacle(provider, error.problem ?? {});
    throw reason ? new Error(reason) : error;
  })));
  catalogueEvents.dispatchEvent(new Event("change"));
}

async function whileBusy({ name }, task) {
  busy.add(name);
  render();
  try {
    return await task();
  } finally {
    busy.delete(name);
    render();
  }
}

byId("search").oninput = render;
byId("category").onchange = render;
