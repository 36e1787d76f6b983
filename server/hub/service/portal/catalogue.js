// The cards of the providers, with the actions that the user may take.

import { askForClaims, askToDisable, claimName } from "/portal/dialogs.js";
import { attempt, byId, element, reviseError, update } from "/portal/dom.js";
import { loadKinds } from "/portal/kubectl.js";
import { providersPath, request, session } from "/portal/session.js";
import { selectedWorkspace } from "/portal/workspaces.js";

const STATES = {
  enabled: { text: "Enabled", tone: "good" },
  enabling: { text: "Enabling…", tone: "new" },
  disabling: { text: "Disabling…", tone: "warn" },
  broken: { text: "Broken", tone: "bad" },
};
const COLOURS = 6;

// `{ providers, mayEnable }`, or `null` while it is being loaded.
let catalogue = null;
// Providers for which a request is running.
const busy = new Set();
const brokenIcons = new Set();
// The changes without a known outcome, by their tasks. Each has its provider's `name`, `isDone` and the `failure`.
const doubts = new Map();

// `change`: the user has changed the workspace's providers.
export const catalogueEvents = new EventTarget();

// Each provider gets its `binding` in the workspace, and the user's rights: `isUsable`, `mayChange` and `mayDisable`.
export async function loadCatalogue() {
  const { items, usable, mayEnable, mayDisable, changeable, removable } = await request("GET", providersPath(selectedWorkspace(), "enabled"));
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
    .map((provider) => ({
      ...provider,
      binding: bindings.get(provider.name),
      isUsable: usable.includes(provider.name),
      // During a rolling upgrade, a 0.1 replica may respond without these lists.
      mayChange: changeable?.includes(provider.name) ?? mayEnable,
      mayDisable: removable?.includes(provider.name) ?? mayDisable,
    }));
  return { providers, mayEnable };
}

export function showCatalogue(next) {
  catalogue = next;
  render();
  if (!catalogue) return;
  // A change can still take effect after its request has failed, so each catalog is checked.
  for (const [task, { name, isDone, failure }] of doubts) {
    if (task === taskOf(name)) reviseError(isDone(find(name)?.binding) ? null : failure, task);
  }
}

const describePlace = ({ org, workspace }) => `${org} / ${workspace}`;
const taskOf = (name, place = selectedWorkspace()) => `change ${name} in ${describePlace(place)}`;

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

const canEnable = ({ binding, apiExport }) => catalogue.mayEnable && !binding && apiExport;
const canChange = ({ mayChange, binding, permissionClaims }) => mayChange && binding?.state === "enabled" && permissionClaims.length;

function buttons(provider) {
  const { name, binding, mayDisable } = provider;
  const button = (text, className, action, properties) => {
    const onclick = () => {
      doubts.delete(taskOf(name));
      attempt(taskOf(name), () => action(find(name)));
    };
    return element("button", { className, disabled: busy.has(name), onclick, ...properties }, text);
  };
  const blocked = missingFor(provider).length > 0 && { className: "enable blocked", disabled: true };
  const needsDecision = binding?.undecidedClaims.length > 0;
  return [
    canEnable(provider) && button("Enable", "enable primary", enable, blocked),
    canChange(provider) && button("Permissions", needsDecision ? "permissions primary" : "permissions", enable),
    mayDisable && binding && binding.state !== "disabling" && button("Disable", "disable", disable),
  ];
}

// Enables a provider, or changes its permissions.
async function enable(provider, notice) {
  const { name, displayName, binding } = provider;
  const place = selectedWorkspace();
  const path = providersPath(place, `${name}/enable`);
  const reason = obstacle(provider, { missing: missingFor(provider) });
  if (reason) throw new Error(reason);
  const isStillHere = rememberPlace();
  // The decision does not depend on the kinds, so it can do without them.
  const kinds = binding ? [] : await whileBusy(provider, () => loadKinds(provider).catch(() => []));
  if (!isStillHere()) return;
  const acceptedClaims = await askForClaims(provider, place, kinds, notice);
  if (!acceptedClaims) return;

  const names = (claims) => claims.map(claimName).sort().join();
  const isDone = (own) => own && own.state !== "disabling" && !own.undecidedClaims.length && names(own.acceptedClaims) === names(acceptedClaims);
  const action = binding ? `save the permissions for ${displayName}` : `enable ${displayName}`;
  try {
    await change(provider, { place, action, isDone }, () => request("POST", path, { body: { acceptedClaims }, headers: reviewHeader(provider) }));
  } catch (error) {
    if (error.cause?.problem?.code !== "claims_changed" || !isStillHere()) throw error;
    const next = await whileBusy(provider, () => loadCatalogue().catch(() => null));
    if (!next || !isStillHere()) throw error;
    showCatalogue(next);
    const current = find(name);
    if (!current || !(canEnable(current) || canChange(current))) throw error;
    await enable(current, `Nothing was saved, because ${describeChange(provider, current)} while the dialog was open. Please review it again.`);
  }
}

// Tells the hub what the dialog has shown. The hub refuses the request if that's no longer true.
function reviewHeader({ claimsDigest, binding }) {
  const digests = binding ? [claimsDigest, binding.decisionsDigest] : [claimsDigest];
  // A 0.1 replica sends no digests.
  return digests.every(Boolean) ? { "X-Kedge-Reviewed": digests.join(".") } : {};
}

function describeChange(shown, { displayName, binding, claimsDigest }) {
  if (!shown.binding !== !binding) return `${displayName} was ${binding ? "enabled" : "disabled"}`;
  if (shown.claimsDigest !== claimsDigest) return `${displayName} changed its requested permissions`;
  return `the permissions for ${displayName} were changed`;
}

async function disable(provider) {
  const place = selectedWorkspace();
  const reason = obstacle(provider, { dependents: dependentsOf(provider) });
  if (reason) throw new Error(reason);
  const isStillHere = rememberPlace();
  // A provider that is broken must stay removable, so the question can do without the numbers.
  const count = () => whileBusy(provider, () => countObjects(provider, place).catch(() => null));
  const goal = { place, action: `disable ${provider.displayName}`, isDone: (own) => !own || own.state === "disabling" };

  let shown = await count();
  let notice = null;
  while (isStillHere() && await askToDisable(provider, place, shown, notice)) {
    const current = await count();
    if (isWithin(current, shown)) return change(provider, goal, () => request("POST", providersPath(place, `${provider.name}/disable`)));
    if (!isStillHere()) throw new Error(`Couldn't ${goal.action} in ${describePlace(place)}. Its objects changed while the dialog was open.`);
    shown = current;
    notice = "Nothing was deleted, because counting the objects again gave a different result. Please review it again.";
  }
}

async function countObjects({ name }, { org, workspace }) {
  return (await request("GET", `/api/inventory/orgs/${org}/workspaces/${workspace}/providers/${name}`)).items;
}

// Whether Disable would delete no more than the dialog has shown. An unknown number only matches another unknown one.
function isWithin(current, shown) {
  if (!current || !shown) return current === shown;
  return current.every(({ kind, count }) => {
    const { count: limit } = shown.find((own) => own.kind === kind) ?? { count: 0 };
    return count === limit || count <= limit;
  });
}

// Returns a function that tells whether the user is still on this page of this workspace.
function rememberPlace() {
  const address = location.href;
  return () => session && location.href === address;
}

// Why a provider cannot be enabled or disabled, from the catalogue or from a problem of the hub.
function obstacle({ displayName }, { missing, dependents }) {
  if (missing?.length) return `To enable ${displayName}, first enable ${displayNames(missing)}.`;
  if (dependents?.length) return `${displayName} is required by ${displayNames(dependents)}, which you must disable first.`;
  return null;
}

// Sends a request that changes the workspace `place`. `isDone` tells from the provider's binding whether it has succeeded.
async function change(provider, { place, action, isDone }, send) {
  try {
    await whileBusy(provider, send);
  } catch (cause) {
    if (cause.name === "AbortError") throw cause;
    const subject = `${action} in ${describePlace(place)}`;
    // Another user may have changed the workspace since the catalogue was loaded.
    const failure = `Couldn't ${subject}. ${obstacle(provider, cause.problem ?? {}) ?? cause.message}`;
    if (cause.status >= 400 && cause.status < 500) throw new Error(failure, { cause });

    doubts.set(taskOf(provider.name, place), { name: provider.name, isDone, failure });
    throw new Error(`The request to ${subject} may or may not have succeeded. ${cause.message}`, { cause });
  } finally {
    catalogueEvents.dispatchEvent(new Event("change"));
  }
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
