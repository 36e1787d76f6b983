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

let failedTask = null;

export function showError(text, task = null) {
  failedTask = task;
  // A screen reader would repeat the text each time that it is set.
  if (byId("error").textContent !== text) byId("error").textContent = text;
}

// Shows the error of a task until a task of the same name succeeds.
export async function attempt(name, task) {
  try {
    await task();
    if (failedTask === name) showError("");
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
