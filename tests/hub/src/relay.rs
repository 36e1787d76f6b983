//! A proxy in front of a control plane, which records requests and injects faults.

use crate::control_plane::{Scope, connect, read_config};
use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::serve::ListenerExt;
use futures::StreamExt;
use http::StatusCode;
use http::request::Parts;
use kube::Client;
use kube::config::AuthInfo;
use serde_json::{Value, json};
use std::collections::{HashMap, HashSet};
use std::sync::{Arc, Mutex};
use tokio::sync::watch;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    None,
    /// The response to the request with this number is lost, after the control plane has handled
    /// it. Numbers begin with 1.
    LostResponse(usize),
    /// The request with this number does not arrive.
    LostRequest(usize),
    /// Each different request does not arrive the first time. Unlike numbers, this does not depend
    /// on how often a client polls. Requests are the same if they differ only in hexadecimal digits
    /// of their bodies, as versions, times and uids do.
    NewRequestsLost,
    /// The response to each different request is lost the first time.
    NewResponsesLost,
    /// Responses are successful, but have no meaning.
    Garbage,
    /// All requests fail.
    Outage,
    /// All requests are denied and `/readyz` fails, as in the first seconds of a kcp.
    Starting,
}

struct Shared {
    client: Client,
    trouble: Mutex<Trouble>,
    /// The status of all responses for a workspace, by its path or id.
    failures: Mutex<HashMap<String, StatusCode>>,
    log: Mutex<Log>,
    /// The user in kubeconfigs. Requests keep the credentials that they arrive with.
    user: Mutex<Value>,
    /// Each open watch has a receiver.
    expiry: watch::Sender<()>,
}

#[derive(Default)]
struct Log {
    requests: Vec<String>,
    different: HashSet<Vec<u8>>,
}

struct Position {
    number: usize,
    is_new: bool,
}

impl Log {
    fn record(&mut self, head: &Parts, body: &[u8]) -> Position {
        let line = format!("{} {}", head.method, head.uri.path());
        let is_new = self.different.insert(
            line.bytes()
                .chain(body.iter().copied().filter(|byte| !byte.is_ascii_hexdigit()))
                .collect(),
        );
        self.requests.push(line);
        Position { number: self.requests.len(), is_new }
    }
}

/// A server that passes requests on to a control plane.
#[derive(Clone)]
pub struct Relay {
    url: String,
    shared: Arc<Shared>,
}

impl Relay {
    /// The user of the kubeconfig needs a token, since a client certificate cannot be passed on.
    pub async fn start(kubeconfig: &str) -> Self {
        let mut config = read_config(kubeconfig, Scope::ControlPlane).await;
        let user = json!(std::mem::take::<AuthInfo>(&mut config.auth_info));
        let shared = Arc::new(Shared {
            client: connect(config),
            trouble: Mutex::new(Trouble::None),
            failures: Mutex::default(),
            log: Mutex::default(),
            user: Mutex::new(user),
            expiry: watch::Sender::new(()),
        });
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
        let router = Router::new().fallback(pass_on).with_state(shared.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        Self { url, shared }
    }

    pub fn url(&self) -> &str {
        &self.url
    }

    /// The same kubeconfig, with the address of this relay.
    pub fn kubeconfig(&self, workspace_path: &str) -> String {
        let file = json!({
            "clusters": [{ "name": "relay", "cluster": { "server": format!("{}{workspace_path}", self.url) } }],
            "users": [{ "name": "relay", "user": *self.shared.user.lock().unwrap() }],
            "contexts": [{ "name": "relay", "context": { "cluster": "relay", "user": "relay" } }],
            "current-context": "relay",
        });
        file.to_string()
    }

    pub(crate) async fn change_user(&self, kubeconfig: &str) {
        let user = json!(read_config(kubeconfig, Scope::ControlPlane).await.auth_info);
        *self.shared.user.lock().unwrap() = user;
    }

    /// Ends all open watches as a control plane does that has discarded their versions. Returns
    /// their number.
    pub fn expire_watches(&self) -> usize {
        let open = self.shared.expiry.receiver_count();
        self.shared.expiry.send_replace(());
        open
    }

    /// Causes trouble from now on, and counts requests anew.
    pub fn cause(&self, trouble: Trouble) {
        *self.shared.log.lock().unwrap() = Log::default();
        *self.shared.trouble.lock().unwrap() = trouble;
    }

    /// From now on, responds with this status to all requests that name a workspace by this path or
    /// id.
    pub fn fail_workspace(&self, workspace: &str, status: StatusCode) {
        self.shared.failures.lock().unwrap().insert(workspace.to_owned(), status);
    }

    /// The [`requests`](Self::requests) that could change something.
    pub fn writes(&self) -> Vec<String> {
        let is_question =
            |request: &String| request.starts_with("GET ") || request.ends_with("accessreviews");
        self.requests().into_iter().filter(|request| !is_question(request)).collect()
    }

    /// Method and path of each request since the last call of [`cause`](Self::cause), except
    /// watches and those of the election.
    pub fn requests(&self) -> Vec<String> {
        self.shared.log.lock().unwrap().requests.clone()
    }
}

async fn pass_on(State(shared): State<Arc<Shared>>, request: Request) -> Response {
    let lost = || (StatusCode::BAD_GATEWAY, "lost").into_response();
    let (mut parts, body) = request.into_parts();
    let Ok(body) = axum::body::to_bytes(body, usize::MAX).await else { return lost() };
    let is_watch =
        parts.uri.query().unwrap_or_default().split('&').any(|parameter| parameter == "watch=true");
    // Elections and watches have timers, which would make numbers a matter of chance.
    let is_counted = !is_watch && !parts.uri.path().contains("/leases");
    let position = is_counted.then(|| shared.log.lock().unwrap().record(&parts, &body));
    let (number, is_new) =
        position.map_or((0, false), |position| (position.number, position.is_new));
    let trouble = *shared.trouble.lock().unwrap();
    match trouble {
        Trouble::Starting if parts.uri.path() != "/readyz" => {
            return StatusCode::FORBIDDEN.into_response();
        }
        Trouble::Outage | Trouble::Starting => return lost(),
        Trouble::LostRequest(own) if own == number => return lost(),
        Trouble::NewRequestsLost if is_new => return lost(),
        Trouble::Garbage => return r#"{"kind":"Garbage"}"#.into_response(),
        _ => {}
    }
    let workspace =
        parts.uri.path().strip_prefix("/clusters/").and_then(|rest| rest.split('/').next());
    if let Some(status) =
        workspace.and_then(|workspace| shared.failures.lock().unwrap().get(workspace).copied())
    {
        return status.into_response();
    }
    let expiry = is_watch.then(|| shared.expiry.subscribe());
    parts.headers.remove("host");
    let Ok(response) = shared.client.send(Request::from_parts(parts, body.into())).await else {
        return lost();
    };
    if trouble == Trouble::LostResponse(number) || (trouble == Trouble::NewResponsesLost && is_new)
    {
        return lost();
    }
    match expiry.filter(|_| response.status().is_success()) {
        Some(expiry) => response.map(|events| until_expiry(Body::new(events), expiry)),
        None => response.map(Body::new),
    }
}

/// Passes on the events of a watch, one on each line, until the control plane ends it or it
/// expires.
fn until_expiry(events: Body, expiry: watch::Receiver<()>) -> Body {
    let open = Some((events.into_data_stream(), expiry, true));
    Body::from_stream(futures::stream::unfold(open, |open| async move {
        let (mut events, mut expiry, is_between_events) = open?;
        let chunk = tokio::select! {
            biased;
            _ = expiry.changed(), if is_between_events => return Some((Ok(expired()), None)),
            chunk = events.next() => chunk?,
        };
        let last = chunk.as_ref().ok().and_then(|bytes| bytes.last());
        let is_between_events = last.map_or(is_between_events, |byte| *byte == b'\n');
        Some((chunk, Some((events, expiry, is_between_events))))
    }))
}

fn expired() -> Bytes {
    let status = json!({
        "kind": "Status",
        "apiVersion": "v1",
        "metadata": {},
        "status": "Failure",
        "message": "too old resource version",
        "reason": "Expired",
        "code": 410,
    });
    format!("{}\n", json!({ "type": "ERROR", "object": status })).into()
}
