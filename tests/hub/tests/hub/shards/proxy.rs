//! Two shards and a front proxy, made of one control plane.
//!
//! Each shard shows the virtual workspaces of a part of the logical clusters. The front names the
//! shards in all endpoint slices, and like kcp's, it passes everything below `/services` to the
//! first one.

use axum::Router;
use axum::body::{Body, Bytes};
use axum::extract::{Request, State};
use axum::response::{IntoResponse, Response};
use axum::serve::ListenerExt;
use counterpart_hub_tests::Relay;
use futures::StreamExt;
use http::request::Parts;
use http::{StatusCode, Uri};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use serde_json::{Value, json};
use std::collections::HashMap;
use std::convert::Infallible;
use std::sync::Mutex;
use tokio::net::TcpListener;
use tokio::sync::{mpsc, watch};

pub(crate) struct Shards {
    front: String,
    layout: watch::Sender<Layout>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Role {
    Front,
    Shard(usize),
}

#[derive(Clone, Copy)]
enum Failure {
    Status(StatusCode),
    Hang,
}

#[derive(Default)]
struct Layout {
    urls: Vec<String>,
    announced: Vec<usize>,
    /// The shards of logical clusters. All others are on the first.
    places: HashMap<String, usize>,
    failures: HashMap<Role, Failure>,
    /// The paths of the requests that got the status of a failure.
    failed_paths: Mutex<Vec<String>>,
    /// How often the watches of each server have been silenced.
    silences: HashMap<Role, usize>,
}

#[derive(Clone)]
struct Server {
    role: Role,
    upstream: String,
    client: Client<HttpConnector, Body>,
    layout: watch::Receiver<Layout>,
}

impl Shards {
    /// Takes the text of any kubeconfig of the control plane. Both shards are announced.
    pub(crate) async fn start(kubeconfig: &str) -> Self {
        let upstream = Relay::start(kubeconfig).await.url().to_owned();
        let layout = watch::Sender::new(Layout { announced: vec![0, 1], ..Layout::default() });
        let client = Client::builder(TokioExecutor::new()).build_http();
        let mut urls = Vec::new();
        for role in [Role::Front, Role::Shard(0), Role::Shard(1)] {
            let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
            urls.push(format!("http://{}", listener.local_addr().unwrap()));
            let listener = listener.tap_io(|stream| drop(stream.set_nodelay(true)));
            let server = Server {
                role,
                upstream: upstream.clone(),
                client: client.clone(),
                layout: layout.subscribe(),
            };
            let router = Router::new().fallback(respond).with_state(server);
            tokio::spawn(async move { axum::serve(listener, router).await });
        }
        let front = urls.remove(0);
        layout.send_modify(|layout| layout.urls = urls);
        Self { front, layout }
    }

    /// The same kubeconfig, which has to be JSON, with the front as its server.
    pub(crate) fn kubeconfig(&self, text: &str) -> String {
        let mut file: Value = serde_json::from_str(text).unwrap();
        let server = &mut file["clusters"][0]["cluster"]["server"];
        let url: Uri = server.as_str().unwrap().parse().unwrap();
        *server = json!(format!("{}{}", self.front, url.path()));
        file.to_string()
    }

    /// Call this before the cluster has objects of an export.
    pub(crate) fn place(&self, cluster: &str, shard: usize) {
        self.layout.send_modify(|layout| layout.places.extend([(cluster.to_owned(), shard)]));
    }

    /// Selects the shards that slices name, as long as they have an endpoint at all.
    pub(crate) fn announce(&self, shards: &[usize]) {
        self.layout.send_modify(|layout| layout.announced = shards.to_vec());
    }

    /// Ends the watches of a shard, and lets it answer each request with this status. `None`
    /// repairs it.
    pub(crate) fn fail(&self, shard: usize, status: Option<u16>) {
        self.set_failure(Role::Shard(shard), status);
    }

    /// Like [`fail`](Self::fail), but the shard accepts requests and never responds.
    pub(crate) fn hang(&self, shard: usize) {
        self.layout
            .send_modify(|layout| layout.failures.extend([(Role::Shard(shard), Failure::Hang)]));
    }

    /// The number of requests for this resource that got the status of a failure.
    pub(crate) fn failed_requests(&self, resource: &str) -> usize {
        let layout = self.layout.borrow();
        let paths = layout.failed_paths.lock().unwrap();
        paths.iter().filter(|path| path.ends_with(resource)).count()
    }

    pub(crate) fn fail_front(&self, status: Option<u16>) {
        self.set_failure(Role::Front, status);
    }

    /// The open watches of a shard neither send anything again nor end, like connections that a
    /// firewall has forgotten.
    pub(crate) fn silence(&self, shard: usize) {
        self.layout
            .send_modify(|layout| *layout.silences.entry(Role::Shard(shard)).or_default() += 1);
    }

    fn set_failure(&self, role: Role, status: Option<u16>) {
        self.layout.send_modify(|layout| {
            layout.failures.remove(&role);
            layout.failures.extend(
                status.map(|status| (role, Failure::Status(StatusCode::from_u16(status).unwrap()))),
            );
        });
    }
}

async fn respond(State(server): State<Server>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let path = head.uri.path();
    let cluster =
        path.split("/clusters/").nth(1).and_then(|rest| rest.split('/').next()).unwrap_or_default();
    let is_virtual = path.starts_with("/services/");
    match server.failure() {
        Some(Failure::Status(status)) => {
            server.layout.borrow().failed_paths.lock().unwrap().push(path.to_owned());
            return status.into_response();
        }
        Some(Failure::Hang) => return std::future::pending().await,
        None => {}
    }
    if is_virtual && cluster != "*" && !server.has(cluster) {
        return StatusCode::FORBIDDEN.into_response();
    }
    let is_edited = (is_virtual && cluster == "*") || path.contains("/apiexportendpointslices");
    let silences = server.silences();
    let response = server.pass_on(head.clone(), body).await;
    if !response.status().is_success() {
        return response;
    }
    if parameters(&head).any(|parameter| parameter == "watch=true") {
        let (sender, mut lines) = mpsc::unbounded_channel();
        tokio::spawn(Watch { server, head, silences, sender }.run(response.into_body()));
        let lines = futures::stream::poll_fn(move |context| lines.poll_recv(context));
        return Body::from_stream(lines.map(Ok::<_, Infallible>)).into_response();
    }
    if !is_edited {
        return response;
    }
    let status = response.status();
    let mut content = read_json(response).await;
    if let Some(items) = content.get_mut("items").and_then(Value::as_array_mut) {
        items.retain(|item| !is_virtual || server.shows(item));
        items.iter_mut().for_each(|item| server.name_shards(item));
    } else {
        server.name_shards(&mut content);
    }
    (status, content.to_string()).into_response()
}

impl Server {
    async fn pass_on(&self, mut head: Parts, body: Body) -> Response {
        head.uri = format!("{}{}", self.upstream, head.uri).parse().unwrap();
        head.headers.remove("host");
        let response = self.client.request(Request::from_parts(head, body)).await;
        response.map_or_else(
            |_| StatusCode::BAD_GATEWAY.into_response(),
            |response| response.map(Body::new),
        )
    }

    fn failure(&self) -> Option<Failure> {
        self.layout.borrow().failures.get(&self.role).copied()
    }

    fn silences(&self) -> Option<usize> {
        self.layout.borrow().silences.get(&self.role).copied()
    }

    fn has(&self, cluster: &str) -> bool {
        let own = if let Role::Shard(number) = self.role { number } else { 0 };
        self.layout.borrow().places.get(cluster).copied().unwrap_or_default() == own
    }

    /// Bookmarks and errors belong to no cluster.
    fn shows(&self, object: &Value) -> bool {
        object["metadata"]["annotations"]["kcp.io/cluster"]
            .as_str()
            .is_none_or(|cluster| self.has(cluster))
    }

    /// Replaces the endpoint of a slice.
    fn name_shards(&self, object: &mut Value) {
        let Some(url) = object["status"]["endpoints"][0]["url"].as_str() else { return };
        let url = url.parse::<Uri>().unwrap();
        let layout = self.layout.borrow();
        let endpoint =
            |shard: &usize| json!({ "url": format!("{}{}", layout.urls[*shard], url.path()) });
        object["status"]["endpoints"] = layout.announced.iter().map(endpoint).collect();
    }
}

struct Watch {
    server: Server,
    head: Parts,
    /// The number of silences before this watch began.
    silences: Option<usize>,
    sender: mpsc::UnboundedSender<Bytes>,
}

impl Watch {
    async fn run(self, events: Body) {
        let mut events = events.into_data_stream();
        let mut pending = Vec::new();
        let mut changes = self.server.layout.clone();
        // The layout may have changed since the client read its list.
        changes.mark_changed();
        while self.server.failure().is_none() {
            if self.server.silences() != self.silences {
                return self.sender.closed().await;
            }
            tokio::select! {
                biased;
                () = self.sender.closed() => return,
                Ok(()) = changes.changed() => self.repeat_slices().await,
                chunk = events.next() => match chunk {
                    Some(Ok(chunk)) => pending.extend_from_slice(&chunk),
                    _ => return,
                },
            }
            while let Some(end) = pending.iter().position(|byte| *byte == b'\n') {
                let line: Vec<_> = pending.drain(..=end).collect();
                self.send(serde_json::from_slice(&line).unwrap());
            }
        }
    }

    /// The control plane knows nothing of the layout, so it sends no event when that changes.
    async fn repeat_slices(&self) {
        if !self.head.uri.path().ends_with("/apiexportendpointslices") {
            return;
        }
        let selector =
            parameters(&self.head).find(|parameter| parameter.starts_with("fieldSelector="));
        let mut head = self.head.clone();
        head.uri = format!("{}?{}", head.uri.path(), selector.unwrap_or_default()).parse().unwrap();
        let list = read_json(self.server.pass_on(head, Body::empty()).await).await;
        for slice in list["items"].as_array().into_iter().flatten() {
            self.send(json!({ "type": "MODIFIED", "object": slice }));
        }
    }

    fn send(&self, mut event: Value) {
        self.server.name_shards(&mut event["object"]);
        if !self.head.uri.path().starts_with("/services/") || self.server.shows(&event["object"]) {
            let _ = self.sender.send(format!("{event}\n").into());
        }
    }
}

fn parameters(head: &Parts) -> std::str::Split<'_, char> {
    head.uri.query().unwrap_or_default().split('&')
}

async fn read_json(response: Response) -> Value {
    let bytes = axum::body::to_bytes(response.into_body(), usize::MAX).await.unwrap_or_default();
    serde_json::from_slice(&bytes).unwrap_or_default()
}
