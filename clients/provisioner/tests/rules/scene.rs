//! An application, a catalogue, and a provisioner that follows a script.

use std::collections::BTreeMap;
use std::io::Write;
use std::path::PathBuf;
use std::sync::{Arc, Mutex};

use control_plane::{ChangeOutcome, ControlPlane, Files, Options, Plan, Polling, Scope};
use counterpart::Body;
use counterpart::client::{Transport, TransportError, TransportFuture};
use counterpart_clients::console::Progress;
use counterpart_clients::journal::Location;
use provisioner::client::Client;
use provisioner::version::V0_2_0;
use serde_json::{Value, json};
use tokio::sync::oneshot;
use tokio::time::{Duration, Instant};

pub(crate) const APPLICATION: &str = "9b1e6f0a-3c58-4d27-8f41-6a0d2be7c913";
pub(crate) const OPERATION: &str = "d41f7c06-52b9-4e8a-a6d3-0c97e15b8f24";

/// The catalogue of all tests.
const CATALOGUE: &str =
    "
types:
- kind: managed-resource
  type: postgres
  provisioner: http://postgres.test
  settings:
    type: object
    additionalProperties: false
    properties: {size: {type: integer}, version: {type: string}, peer: {type: string}, extra: {type: object}}
  outputs:
    type: object
    required: [url]
    properties: {url: {type: string}, port: {type: integer}, password: {type: string, x-sensitive: true}}
- {kind: deployment, type: web, provisioner: 'http://web.test', settings: {type: object}}
- kind: tool
  type: pipeline
  provisioner: http://pipeline.test
  settings: {type: object}
";

/// A database for each environment.
pub(crate) const DATABASE: &str =
    "- {id: db, kind: managed-resource, type: postgres, settings: {size: 1}}";

#[derive(Debug, Clone)]
pub(crate) struct Request {
    pub(crate) host: String,
    pub(crate) path: String,
    pub(crate) headers: http::HeaderMap,
    pub(crate) body: Value,
    pub(crate) at: Instant,
}

/// Status and body.
pub(crate) type Reply = (u16, Vec<u8>);

/// Returns `None` for the response of a provisioner that does what it should.
type Script = dyn Fn(&Request) -> Option<Reply> + Send + Sync;

type Trap = (&'static str, oneshot::Sender<()>);

#[derive(Clone)]
struct Provisioner {
    host: String,
    script: Arc<Mutex<Arc<Script>>>,
    requests: Arc<Mutex<Vec<Request>>>,
    hanging: Arc<Mutex<Option<Trap>>>,
}

pub(crate) struct Scene {
    folder: tempfile::TempDir,
    provisioner: Provisioner,
    pub(crate) polling: Polling,
    printed: Printed,
}

/// Collects the lines of the progress.
#[derive(Clone, Default)]
struct Printed(Arc<Mutex<Vec<u8>>>);

impl Write for Printed {
    fn write(&mut self, bytes: &[u8]) -> std::io::Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> std::io::Result<()> {
        Ok(())
    }
}

impl Scene {
    /// An application with the environment `test` and these resources.
    pub(crate) fn new(resources: &str) -> Self {
        let script: Arc<Script> = Arc::new(|_: &Request| None);
        let provisioner = Provisioner {
            host: String::new(),
            script: Arc::new(Mutex::new(script)),
            requests: Arc::default(),
            hanging: Arc::default(),
        };
        let folder = tempfile::tempdir().unwrap();
        let polling = Polling::default();
        let printed = Printed::default();
        let scene = Self { folder, provisioner, polling, printed };
        std::fs::write(scene.file("catalogue.yaml"), CATALOGUE).unwrap();
        scene.declare(resources);
        scene
    }

    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Replaces the resources of the application.
    pub(crate) fn declare(&self, resources: &str) {
        let resources = if resources.is_empty() { " []" } else { &format!("\n{resources}") };
        let text = format!("id: {APPLICATION}\nenvironments: [test]\nresources:{resources}\n");
        std::fs::write(self.file("application.yaml"), text).unwrap();
    }

    /// Has the provisioner follow another script from now on.
    pub(crate) fn respond(
        &self,
        script: impl Fn(&Request) -> Option<Reply> + Send + Sync + 'static,
    ) {
        *self.provisioner.script.lock().unwrap() = Arc::new(script);
    }

    /// Leaves the next request to this path without a response, and reports its arrival.
    pub(crate) fn hang_once(&self, path: &'static str) -> oneshot::Receiver<()> {
        let (sender, receiver) = oneshot::channel();
        *self.provisioner.hanging.lock().unwrap() = Some((path, sender));
        receiver
    }

    fn options(&self) -> Options {
        let provisioner = self.provisioner.clone();
        let connect = move |address: &str| {
            let host = address.trim_start_matches("http://").to_owned();
            Client::new(Provisioner { host, ..provisioner.clone() }, V0_2_0)
        };
        let progress = Progress::plain(self.printed.clone());
        Options { polling: self.polling, progress, connect: Box::new(connect) }
    }

    pub(crate) async fn control(&self) -> ControlPlane {
        let files = Files::read(&self.file("application.yaml"), &self.file("catalogue.yaml"));
        let state = Location::File(self.file("state.db"));
        ControlPlane::new(files.unwrap(), &state, self.options()).await.unwrap()
    }

    pub(crate) async fn plan(&self) -> Plan {
        self.control().await.propose(&Scope::default()).await.unwrap().plan
    }

    /// Does what the command `apply` does. Returns the outcomes by resource.
    pub(crate) async fn apply(&self) -> BTreeMap<String, ChangeOutcome> {
        let control = self.control().await;
        let _lock = control.lock().await.unwrap();
        control.resume().await.unwrap();
        let proposal = control.propose(&Scope::default()).await.unwrap();
        let outcomes = control.execute(&proposal).await.unwrap();
        outcomes.into_iter().map(|(key, outcome)| (key.to_string(), outcome)).collect()
    }

    /// Applies the only change and returns why it failed.
    pub(crate) async fn failure(&self) -> String {
        let outcomes = self.apply().await;
        match outcomes.values().next() {
            Some(ChangeOutcome::Failed(reason)) if outcomes.len() == 1 => reason.clone(),
            _ => panic!("{outcomes:?}"),
        }
    }

    pub(crate) fn requests(&self) -> Vec<Request> {
        self.provisioner.requests.lock().unwrap().clone()
    }

    pub(crate) fn requests_to(&self, path: &str) -> Vec<Request> {
        self.requests().into_iter().filter(|request| request.path.starts_with(path)).collect()
    }

    pub(crate) fn forget_requests(&self) {
        self.provisioner.requests.lock().unwrap().clear();
    }

    pub(crate) fn printed(&self) -> String {
        String::from_utf8(self.printed.0.lock().unwrap().clone()).unwrap()
    }
}

impl Transport for Provisioner {
    fn send(&self, request: http::Request<Body>) -> TransportFuture<'_> {
        Box::pin(async {
            let (parts, body) = request.into_parts();
            let body = body.bytes(u64::MAX).await.map_err(TransportError::Body)?;
            let request = Request {
                host: self.host.clone(),
                path: parts.uri.path().to_owned(),
                headers: parts.headers,
                body: serde_json::from_slice(&body).unwrap_or_default(),
                at: Instant::now(),
            };
            self.requests.lock().unwrap().push(request.clone());
            let hanging =
                self.hanging.lock().unwrap().take_if(|(path, _)| request.path.starts_with(*path));
            if let Some((_, arrived)) = hanging {
                arrived.send(()).unwrap();
                std::future::pending::<()>().await;
            }
            let script = self.script.lock().unwrap().clone();
            let (status, body) = script(&request).unwrap_or_else(|| good(&request));
            let mut response = http::Response::new(Body::from(body));
            *response.status_mut() = http::StatusCode::from_u16(status).unwrap();
            Ok(response)
        })
    }
}

#[expect(clippy::unnecessary_wraps, reason = "this is the result of a script")]
pub(crate) fn reply(status: u16, body: &Value) -> Option<Reply> {
    Some((status, body.to_string().into_bytes()))
}

/// The response of a provisioner whose resources all exist, with the settings that were applied.
pub(crate) fn good(request: &Request) -> Reply {
    let body = if request.path == "/inspect" {
        let resources = request.body["resources"].as_array().unwrap();
        let result = |resource: &Value| json!({"id": resource["id"], "state": "present", "spec": resource["spec"], "reason": null});
        json!({ "results": resources.iter().map(result).collect::<Vec<_>>() })
    } else {
        outcome("succeeded", &results(request))
    };
    (200, body.to_string().into_bytes())
}

pub(crate) fn outcome(outcome: &str, results: &Value) -> Value {
    json!({"outcome": outcome, "description": "overall", "results": results})
}

/// Successful results for all changes of a request.
pub(crate) fn results(request: &Request) -> Value {
    request.body["changes"].as_array().into_iter().flatten().map(result).collect()
}

pub(crate) fn result(change: &Value) -> Value {
    json!({
        "id": change["id"], "environment": change["environment"], "outcome": "succeeded", "description": "done",
        "outputs": {"url": format!("pg://{}", change["id"].as_str().unwrap()), "port": 5432},
    })
}

/// Responds to `apply` with this function, and to everything else as it should.
pub(crate) fn on_apply(
    respond: impl Fn(&Request) -> Option<Reply> + Send + Sync + 'static,
) -> impl Fn(&Request) -> Option<Reply> + Send + Sync + 'static {
    move |request| if request.path == "/apply" { respond(request) } else { None }
}

/// Accepts `apply` as an operation, and responds to its polls with this function. It receives their
/// number.
pub(crate) fn on_poll(
    respond: impl Fn(usize) -> Option<Reply> + Send + Sync + 'static,
) -> impl Fn(&Request) -> Option<Reply> + Send + Sync + 'static {
    let count = Mutex::new(0);
    move |request| match request.path.as_str() {
        "/apply" => reply(202, &json!({"operationId": OPERATION})),
        path if path.starts_with("/operations/") => {
            let mut count = count.lock().unwrap();
            *count += 1;
            respond(*count)
        }
        _ => None,
    }
}

/// The final outcome of an operation that creates the only resource.
pub(crate) fn finished() -> Value {
    outcome("succeeded", &json!([result(&json!({"id": "db", "environment": "test"}))]))
}

pub(crate) fn running() -> Value {
    outcome("in_progress", &json!([]))
}

pub(crate) fn seconds(seconds: u64) -> Duration {
    Duration::from_secs(seconds)
}
