//! A proxy in front of a control plane, which records requests and injects faults.

use crate::control_plane::{Scope, connect, read_config};
use axum::Router;
use axum::body::Body;
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::serve::ListenerExt;
use http::StatusCode;
use kube::Client;
use kube::config::AuthInfo;
use serde_json::{Value, json};
use std::sync::{Arc, Mutex};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trouble {
    None,
    /// The response to the request with this number is lost, after the control plane has handled it. Numbers begin with 1.
    LostResponse(usize),
    /// The request with this number does not arrive.
    LostRequest(usize),
    /// Responses are successful, but have no meaning.
    Garbage,
    /// All requests fail.
    Outage,
}

struct Shared {
    client: Client,
    trouble: Mutex<Trouble>,
    requests: Mutex<Vec<String>>,
}

/// A server that passes requests on to a control plane.
#[derive(Clone)]
pub struct Relay {
    url: String,
    user: Value,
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
            requests: Mutex::default(),
        });
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
        let router = Router::new().fallback(pass_on).with_state(shared.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        Self { url, user, shared }
    }

    pub fn url(&self) -> &str {
        &self.url
    }

    /// The same kubeconfig, with the address of this relay.
    pub fn kubeconfig(&self, workspace_path: &str) -> String {
        let file = json!({
            "clusters": [{ "name": "relay", "cluster": { "server": format!("{}{workspace_path}", self.url) } }],
            "users": [{ "name": "relay", "user": self.user }],
            "contexts": [{ "name": "relay", "context": { "cluster": "relay", "user": "relay" } }],
            "current-context": "relay",
        });
        file.to_string()
    }

    /// Causes trouble from now on, and counts requests anew.
    pub fn cause(&self, trouble: Trouble) {
        self.shared.requests.lock().unwrap().clear();
        *self.shared.trouble.lock().unwrap() = trouble;
    }

    /// The [`requests`](Self::requests) that could change something.
    pub fn writes(&self) -> Vec<String> {
        self.requests().into_iter().filter(|request| !request.starts_with("GET ")).collect()
    }

    /// Method and path of each request since the last call of [`cause`](Self::cause), except those of the election.
    pub fn requests(&self) -> Vec<String> {
        self.shared.requests.lock().unwrap().clone()
    }
}

async fn pass_on(State(shared): State<Arc<Shared>>, request: Request) -> Response {
    let number = if request.uri().path().contains("/leases") {
        0
    } else {
        let mut requests = shared.requests.lock().unwrap();
        requests.push(format!("{} {}", request.method(), request.uri().path()));
        requests.len()
    };
    let trouble = *shared.trouble.lock().unwrap();
    let lost = || (StatusCode::BAD_GATEWAY, "lost").into_response();
    match trouble {
        Trouble::Outage => return lost(),
        Trouble::LostRequest(own) if own == number => return lost(),
        Trouble::Garbage => return "{}".into_response(),
        _ => {}
    }
    let (mut parts, body) = request.into_parts();
    parts.headers.remove("host");
    let Ok(body) = axum::body::to_bytes(body, usize::MAX).await else { return lost() };
    match shared.client.send(Request::from_parts(parts, body.into())).await {
        Ok(_) if trouble == Trouble::LostResponse(number) => lost(),
        Ok(response) => response.map(Body::new),
        Err(_) => lost(),
    }
}
