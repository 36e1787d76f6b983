// Builds the document. Texts of providers and issuers are not trusted, so they only ever become text nodes, never HTML.

export const byId = (id) => document.getElementById(id);

// Children that are false, empty or missing are skipped.
export function element(tag, properties, ...children) {
  const node = Object.assign(document.createElement(tag), properties);
  node.append(...children.filter(Boolean));
  return node;
}

// Replaces only the children that differ, because replacing a node ends a click on it and takes its focus away.
// A child's handlers must therefore look up their data when they run.
export function update(parent, children) {
  const focused = parent.contains(document.activeElement) && document.activeElement.closest("[id]");
  const present = [...parent.children];
  for (const [index, child] of children.entries()) {
    if (!present[index]) parent.append(child);
    else if (!present[index].isEqualNode(child)) present[index].replaceWith(child);
  }
  for (const child of present.slice(children.length)) child.remove();
  if (focused && !focused.isConnected) byId(focused.id)?.focus({ preventScroll: true });
}

// The message of each task that has failed. A poll's failure or success must not hide that a save has failed.
const errors = new Map();

export function showError(text, task) {
  errors.set(task, text);
  renderErrors();
}

// Replaces the message of a task, or removes it if `text` is null. One that the user has dismissed stays away.
export function reviseError(text, task) {
  if (errors.has(task) && text) errors.set(task, text);
  else errors.delete(task);
  renderErrors();
}

export function clearErrors() {
  errors.clear();
  renderErrors();
}

function renderErrors() {
  // A cause that another message names already needs no line of its own.
  const messages = [...new Set(errors.values())];
  const text = messages.filter((own) => !messages.some((other) => other !== own && other.endsWith(own))).join("\n");
  // A screen reader would repeat the text each time that it is set.
  if (byId("error").textContent !== text) byId("error").textContent = text;
}

// Shows the error of a task until a task of the same name succeeds.
export async function attempt(name, task) {
  try {
    await task();
    errors.delete(name);
    renderErrors();
  } catch (error) {
    if (error.name !== "AbortError") showError(error.message, name);
  }
}

// Passes the trimmed fields of a form to a task.
export function onSubmit(form, name, task) {
  form.onsubmit = (event) => {
    event.preventDefault();
    const fields = Object.fromEntries([...new FormData(form)].map(([key, value]) => [key, value.trim()]));
    attempt(name, () => task(fields));
  };
}
