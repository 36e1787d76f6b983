// Signing in at the issuer or with a pasted token, and signing out.

import { attempt, byId, onSubmit, showError } from "/portal/dom.js";
import { fromIssuer, providersPath, send, sessionEvents, signOut, startSession } from "/portal/session.js";
import { parseName, workspaceAddress } from "/portal/workspaces.js";

// A session that ends sooner than this is not begun again automatically, since that could go on forever.
const MIN_SESSION_MS = 30_000;

const form = document.querySelector("#with-token form");

// The URL of the issuer, or `null` if the hub has none.
async function findIssuer() {
  try {
    return (await send("GET", "/.well-known/oauth-protected-resource")).authorization_servers[0];
  } catch (error) {
    if (error.status === 404) return null;
    throw error;
  }
}

export async function showSignIn() {
  // Without a response, both ways are offered, and the chosen one reports the failure.
  const issuer = await findIssuer().catch(() => "");
  const hasIssuer = issuer !== null;
  byId("at-issuer").hidden = !hasIssuer;
  byId("at-issuer").textContent = issuer ? `Sign in with ${new URL(issuer).host}` : "Sign in";
  byId("with-token").open ||= !hasIssuer;
  byId("with-token").classList.toggle("only", !hasIssuer);
}

// Leaves for the issuer. Afterwards, the user is in the same workspace and on the same page.
async function begin() {
  const { authorizationURL, state, verifier, nonce } = await send("POST", "/api/sign-in");
  sessionStorage.setItem("attempt", JSON.stringify({ state, verifier, nonce, page: location.search + location.hash }));
  const url = new URL(authorizationURL);
  // The issuer has a session of its own, and would let the next person in as the one who has signed out.
  if (localStorage.getItem("signedOut")) url.searchParams.set("prompt", "login");
  location.assign(url);
}

async function complete(response) {
  const pending = JSON.parse(sessionStorage.getItem("attempt"));
  history.replaceState(null, "", "/");
  if (!pending || response.get("state") !== pending.state) {
    throw new Error("This sign-in wasn't started in this tab. Sign in again.");
  }
  sessionStorage.removeItem("attempt");
  if (response.has("iss") && response.get("iss") !== await findIssuer()) {
    throw new Error("The response came from an unexpected identity provider. Sign in again.");
  }
  if (response.has("error")) {
    const reason = [response.get("error"), response.get("error_description")].filter(Boolean).join(": ");
    throw new Error(`Your identity provider didn't sign you in (${reason}).`);
  }
  const { verifier, nonce, page } = pending;
  const tokens = await send("POST", "/api/sign-in/complete", { body: { code: response.get("code"), verifier, nonce } });
  localStorage.removeItem("signedOut");
  history.replaceState(null, "", `/${page}`);
  startSession(fromIssuer(tokens));
}

// The session only begins when the hub has accepted the token and the workspace.
async function useToken({ token = "", org, workspace }) {
  if (!org !== !workspace) throw new Error("Enter both an organization and a workspace, or leave both blank.");
  const place = org && { org: parseName(org), workspace: parseName(workspace) };
  const invalid = new Error("Your token is invalid or has expired.");
  if (!/^[!-~]+$/.test(token)) throw invalid;
  await send("GET", place ? providersPath(place, "enabled") : "/api/providers", { token }).catch((error) => {
    throw error.status === 401 ? invalid : error;
  });
  if (place) history.replaceState(null, "", workspaceAddress(place));
  startSession({ token });
}

// Handles a response of the issuer or a link with a token, and removes it from the address bar and the history.
export function signInFromAddress() {
  const [query, fragment] = [location.search, location.hash].map((text) => new URLSearchParams(text.slice(1)));
  return attempt("sign-in", async () => {
    if (query.has("code") || query.has("error")) return complete(query);
    if (!fragment.has("token")) return;
    history.replaceState(null, "", "/");
    await useToken(Object.fromEntries(fragment));
  });
}

sessionEvents.addEventListener("expiry", ({ detail: ended }) => {
  if (Date.now() - ended.obtainedAt > MIN_SESSION_MS) attempt("sign-in", begin);
  else showError("Your token is invalid or has expired. Sign in again.", "sign-in");
});

onSubmit(form, "sign-in", useToken);
byId("at-issuer").onclick = () => attempt("sign-in", begin);
byId("sign-out").onclick = () => {
  localStorage.setItem("signedOut", "true");
  history.replaceState(null, "", "/");
  signOut();
};
