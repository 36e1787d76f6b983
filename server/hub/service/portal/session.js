// The user's tokens, and requests with them.
//
// A session has `token` and `lastSignOut`. One from the issuer also has `user`, `obtainedAt`, `renewAt` and perhaps
// `refreshToken`. It lasts as long as the tab, or until the user signs out in any tab.

const RENEWAL_PAUSE_MS = 10_000;
// Longer than the hub's own default, so that its error arrives first. A request without a limit could stop all later polls.
export const TIMEOUT_MS = 45_000;

export let session = null;

// `change`: another user, or none. `expiry`: the session has ended by itself; `detail` is what it was.
export const sessionEvents = new EventTarget();

function store(next) {
  session = next;
  sessionStorage.setItem("session", JSON.stringify(session));
}

function setSession(next) {
  store(next);
  sessionEvents.dispatchEvent(new Event("change"));
}

export function startSession(fields) {
  setSession({ ...fields, lastSignOut: localStorage.getItem("lastSignOut") });
}

export function signOut() {
  localStorage.setItem("lastSignOut", Date.now());
  setSession(null);
}

// Adopts the stored session, unless the user has signed out since it began. Session storage alone can't tell: a page
// that returns from the back/forward cache may read an outdated copy of it.
function loadSession() {
  const stored = JSON.parse(sessionStorage.getItem("session"));
  if (stored && stored.lastSignOut !== localStorage.getItem("lastSignOut")) setSession(null);
  else if (JSON.stringify(stored) !== JSON.stringify(session)) setSession(stored);
}

// The fields of a session for a response of `CompleteSignIn` or `RenewSignIn`.
export function fromIssuer({ token, expiresIn, refreshToken, user }) {
  const obtainedAt = Date.now();
  return { token, refreshToken, user, obtainedAt, renewAt: obtainedAt + Math.max(expiresIn * 750, RENEWAL_PAUSE_MS) };
}

// Sends a request. The error of a problem has its `status` and its properties as `problem`.
export async function send(method, path, { token, body, headers: extra } = {}) {
  const headers = { ...extra, ...token && { "Authorization": `Bearer ${token}` }, ...body && { "Content-Type": "application/json" } };
  for (let count = 1; ; count++) {
    const response = await fetch(path, { method, headers, body: JSON.stringify(body), signal: AbortSignal.timeout(TIMEOUT_MS) }).catch(() => {
      throw new Error("Couldn't reach the hub.");
    });
    // A proxy in front of the hub may respond with something other than JSON.
    const content = await response.json().catch(() => null);
    if (response.ok && (content || response.status === 204)) return content;
    // Only problems that can pass by themselves have this header field.
    const pause = Number(response.headers.get("Retry-After"));
    if (!pause || count === 3) {
      const message = content?.title ? `${content.title}: ${content.detail}` : `Unexpected response with status ${response.status}.`;
      throw Object.assign(new Error(message), { status: response.status, problem: content });
    }
    await new Promise((resolve) => setTimeout(resolve, pause * 1000));
  }
}

// Sends a request as the user. A token that the hub rejects is renewed once.
export async function request(method, path, options) {
  await renewIfDue();
  for (let isRepeated = false; session; isRepeated = true) {
    const { token } = session;
    try {
      return await send(method, path, { ...options, token });
    } catch (error) {
      if (error.status !== 401) throw error;
      if (session?.token !== token) continue;
      if (isRepeated || !session.refreshToken) expire();
      else await renew();
    }
  }
  throw new DOMException("The session has ended.", "AbortError");
}

export function providersPath({ org, workspace }, rest) {
  return `/api/orgs/${encodeURIComponent(org)}/workspaces/${encodeURIComponent(workspace)}/providers/${rest}`;
}

export async function renewIfDue() {
  if (!session?.refreshToken || Date.now() < session.renewAt) return;
  store({ ...session, renewAt: Date.now() + RENEWAL_PAUSE_MS });
  // The present token is still valid for a while, so a failure needs no report yet.
  await renew().catch(() => {});
}

let renewal = null;

// Only one renewal runs at a time, because an issuer may end the session if a refresh token is used twice.
function renew() {
  renewal ??= exchange(session.refreshToken).finally(() => { renewal = null; });
  return renewal;
}

async function exchange(refreshToken) {
  const fields = await send("POST", "/api/sign-in/renew", { body: { refreshToken } }).then(fromIssuer, (error) => {
    if (error.status === 400 || error.status === 404) return { refreshToken: undefined };
    throw error;
  });
  if (session?.refreshToken === refreshToken) store({ ...session, ...fields });
}

function expire() {
  const detail = session;
  setSession(null);
  sessionEvents.dispatchEvent(new CustomEvent("expiry", { detail }));
}

loadSession();
addEventListener("pageshow", loadSession);
addEventListener("storage", loadSession);
