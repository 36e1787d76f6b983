// The questions before a provider is enabled or disabled.

import { element } from "/portal/dom.js";

const READ_VERBS = ["get", "list", "watch"];
// Longer than the pause within a double click or tap.
const SETTLING_MS = 600;

export const claimName = ({ group, resource }) => (group ? `${resource}.${group}` : resource);

// Returns the accepted claims, or `null` if the user cancels. `notice` says why the user is asked again.
export async function askForClaims({ displayName, permissionClaims: claims, binding }, { org, workspace }, kinds, notice) {
  const rows = claims.map((claim) => claimRow(claim, binding));
  const details = [
    kinds.length && element("p", {}, `Adds these resource kinds: ${kinds.join(", ")}`),
    element("p", {}, "This provider can read and modify its own API's objects in this workspace."),
    claims.length && element("fieldset", {},
      element("legend", {}, "It also requests the following permissions, and some features may not work without them. Select the ones you want to grant."),
      ...rows),
  ];
  const subject = `${displayName} in ${org} / ${workspace}`;
  const [question, textContent] = binding ? [`Permissions for ${subject}`, "Save"] : [`Enable ${subject}?`, "Enable"];
  if (!await confirmed({ question, notice, details }, { textContent, className: "primary", autofocus: true })) return null;
  return claims.filter((_, index) => rows[index].control.checked).map(({ group, resource }) => ({ group, resource }));
}

// Only what the workspace has accepted starts ticked. A widened claim is in all three lists, accepted with its old verbs.
function claimRow(claim, binding) {
  const [accepted, rejected, undecided] = [binding?.acceptedClaims, binding?.rejectedClaims, binding?.undecidedClaims]
    .map((list) => list?.find((own) => claimName(own) === claimName(claim)));
  const badge = (text, tone) => element("span", { className: `badge ${tone}` }, text);
  return element("label", { className: "claim" },
    element("input", { type: "checkbox", value: claimName(claim), checked: Boolean(accepted) && !rejected }),
    element("span", {},
      element("b", {}, claimName(claim)), `: ${claim.verbs.join(", ")} `,
      undecided && badge("New", "new"),
      ...risks(claim).map((risk) => badge(risk, "warn")),
      accepted && rejected && element("small", {}, `Currently granted: ${accepted.verbs.join(", ")}. Leaving this unchecked also revokes these permissions.`)));
}

function risks({ group, resource, verbs }) {
  return [
    verbs.some((verb) => !READ_VERBS.includes(verb)) && "Write access",
    !group && ["secrets", "serviceaccounts"].includes(resource) && "Credentials",
    group === "rbac.authorization.k8s.io" && "Access control",
  ].filter(Boolean);
}

// `counts` has the `kind` and the `count` of the provider's objects. It is `null` if the hub could not count them.
export function askToDisable({ displayName }, { org, workspace }, counts, notice) {
  const warning = element("p", { className: "bad" },
    `All of this provider's objects in ${org} / ${workspace} will be deleted. Re-enabling the provider won't restore them.`);
  const details = [warning, ...describeCounts(counts)];
  // Enter never deletes. With a keyboard, Space presses the button.
  const onkeydown = (event) => event.key !== "Enter";
  return confirmed({ question: `Disable ${displayName}?`, notice, details }, { textContent: "Disable and delete", className: "danger", onkeydown });
}

function describeCounts(counts) {
  const summary = (text) => element("p", { id: "object-count" }, element("b", {}, text));
  if (!counts) return [summary("Couldn't count the objects.")];

  const kinds = counts.filter(({ count }) => count !== 0);
  if (!kinds.length) return [summary("There are currently no objects to delete.")];

  const total = kinds.reduce((sum, { count }) => sum + (count ?? 0), 0);
  const isComplete = kinds.every(({ count }) => count !== undefined);
  const row = ({ kind, count }) => element("li", {}, `${kind}: ${count ?? "unknown"}`);
  return [
    summary(isComplete ? `This will delete ${total} ${total === 1 ? "object" : "objects"}:` : "Some objects couldn't be counted:"),
    element("ul", {}, ...kinds.map(row)),
  ];
}

export function dismissDialogs() {
  for (const dialog of document.querySelectorAll("dialog")) {
    dialog.close();
    dialog.remove();
  }
}

// Each question has a dialog of its own. The event `close` is queued, and would otherwise end the next question.
function confirmed({ question, notice, details }, button) {
  dismissDialogs();
  const dialog = element("dialog", { ariaLabel: question },
    element("form", { method: "dialog" },
      element("h2", {}, question),
      notice && element("p", { id: "notice", className: "warn", role: "alert" }, notice),
      ...details,
      element("footer", {},
        // Enter in a field presses the form's first submit button, which must not be this one.
        element("button", { id: "cancel", type: "button", autofocus: !button.autofocus, onclick: () => dialog.close() }, "Cancel"),
        element("button", { id: "confirm", value: "yes", ...button }))));
  // The key that has opened the dialog must not answer it too, if it's held down.
  dialog.onkeydown = (event) => !(event.repeat && event.key === "Enter");
  ignoreEarlyTaps(dialog);
  document.body.append(dialog);
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue === "yes");
    };
  });
}

// A dialog opens under the user's finger, where the second tap of a double tap would answer it. It therefore only
// accepts taps and clicks after a pause.
function ignoreEarlyTaps(dialog) {
  let timer;
  const wait = () => {
    clearTimeout(timer);
    timer = setTimeout(() => dialog.classList.remove("settling"), SETTLING_MS);
  };
  dialog.classList.add("settling");
  dialog.onpointerdown = wait;
  wait();
}
