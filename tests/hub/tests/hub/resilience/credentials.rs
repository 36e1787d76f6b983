//! Which credentials a [`ControlPlane`] sends to which host, on small servers that demand a
//! certificate and a token.

use axum::Router;
use axum::extract::Request;
use axum::serve::Listener;
use counterpart_hub_protocol::kinds::APIExportEndpointSlice;
use counterpart_hub_protocol::{ControlPlane, error_text, is_unavailable};
use counterpart_hub_tests::{Backend, Identity, eventually};
use http::StatusCode;
use serde_json::json;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::{Arc, Mutex};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::crypto::aws_lc_rs::default_provider;
use tokio_rustls::rustls::pki_types::PrivatePkcs8KeyDer;
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::{RootCertStore, ServerConfig};
use tokio_rustls::server::TlsStream;

/// What a server presents, and what it expects.
#[derive(Clone)]
struct Demands {
    acceptor: TlsAcceptor,
    token: &'static str,
}

/// Responds with its name, the path and the body of the request. The one named `sharded` lists two
/// shards.
struct Server {
    url: String,
    demands: Arc<Mutex<Demands>>,
}

struct TlsListener(TcpListener, Arc<Mutex<Demands>>);

impl Demands {
    fn new(server: &Identity, clients: &Identity, token: &'static str) -> Self {
        let provider = Arc::new(default_provider());
        let mut roots = RootCertStore::empty();
        roots.add(clients.authority.der().clone()).unwrap();
        let verifier = WebPkiClientVerifier::builder_with_provider(roots.into(), provider.clone())
            .build()
            .unwrap();
        let key = PrivatePkcs8KeyDer::from(server.key.serialize_der());
        let config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap();
        let config = config
            .with_client_cert_verifier(verifier)
            .with_single_cert(vec![server.certificate.der().clone()], key.into());
        Self { acceptor: Arc::new(config.unwrap()).into(), token }
    }
}

impl Server {
    async fn start(name: &'static str, demands: Demands) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}", listener.local_addr().unwrap());
        let demands = Arc::new(Mutex::new(demands));
        let expected = demands.clone();
        let router = Router::new().fallback(move |request: Request| {
            let authorization = format!("Bearer {}", expected.lock().unwrap().token);
            let is_known = request.headers()["authorization"] == authorization;
            let status = if is_known { StatusCode::OK } else { StatusCode::UNAUTHORIZED };
            let start = if name == "sharded" && request.uri().path().ends_with("/shards") {
                json!({ "metadata": {}, "items": [{ "metadata": {} }, { "metadata": {} }] })
                    .to_string()
            } else {
                format!("{name} {} ", request.uri())
            };
            async move {
                let body = axum::body::to_bytes(request.into_body(), usize::MAX).await.unwrap();
                // Each request begins with a handshake.
                (status, [("connection", "close")], start + std::str::from_utf8(&body).unwrap())
            }
        });
        let listener = TlsListener(listener, demands.clone());
        tokio::spawn(async move { axum::serve(listener, router).await });
        Self { url, demands }
    }

    fn demand(&self, demands: Demands) {
        *self.demands.lock().unwrap() = demands;
    }
}

impl Listener for TlsListener {
    type Io = TlsStream<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, SocketAddr) {
        loop {
            let (stream, address) = TcpListener::accept(&self.0).await.unwrap();
            let acceptor = self.1.lock().unwrap().acceptor.clone();
            match acceptor.accept(stream).into_fallible().await {
                Ok(stream) => return (stream, address),
                // Closing a connection with unread data could destroy the alert before the client
                // has read it.
                Err((_, mut stream)) => {
                    tokio::spawn(async move {
                        tokio::io::copy(&mut stream, &mut tokio::io::sink()).await
                    });
                }
            }
        }
    }

    fn local_addr(&self) -> std::io::Result<SocketAddr> {
        self.0.local_addr()
    }
}

fn kubeconfig(url: &str, token: &str) -> String {
    format!(
        "current-context: kcp\n\
         contexts: [{{name: kcp, context: {{cluster: kcp, user: hub}}}}]\n\
         clusters: [{{name: kcp, cluster: {{server: '{url}/clusters/home', certificate-authority: ca.pem}}}}]\n\
         users: [{{name: hub, user: {{token: {token}, client-certificate: hub.pem, client-key: hub.key}}}}]\n"
    )
}

/// Replaces the files in `folder/data` as Kubernetes does for a Secret: by swapping a symbolic
/// link.
fn mount(folder: &Path, kubeconfig: &str, server: &Identity, client: &Identity) {
    let version = tempfile::tempdir_in(folder).unwrap().keep();
    for (name, text) in [
        ("kubeconfig", kubeconfig.to_owned()),
        ("ca.pem", server.authority.pem()),
        ("hub.pem", client.certificate.pem()),
        ("hub.key", client.key.serialize_pem()),
    ] {
        std::fs::write(version.join(name), text).unwrap();
    }
    std::os::unix::fs::symlink(version, folder.join("next")).unwrap();
    std::fs::rename(folder.join("next"), folder.join("data")).unwrap();
}

async fn post(client: &kube::Client) -> Result<String, String> {
    let response = client.request_text(Request::post("/x").body(b"body".to_vec()).unwrap()).await;
    response.map_err(|error| {
        assert!(is_unavailable(&error), "{error}");
        error_text(&error)
    })
}

#[tokio::test(flavor = "multi_thread")]
async fn replaced_files_take_effect_without_a_failed_request() {
    let first = Identity::generate();
    let second = Identity::generate();
    let folder = tempfile::tempdir().unwrap();
    let server = Server::start("kcp", Demands::new(&first, &first, "one")).await;
    let file = folder.path().join("data/kubeconfig");
    mount(folder.path(), &kubeconfig(&server.url, "one"), &first, &first);
    let plane = ControlPlane::open(&file).unwrap();
    let client = plane.workspace("root");
    let expected = Ok("kcp /clusters/root/x body".to_owned());
    for (replaced, own, clients, token) in [
        ("nothing", &first, &first, "one"),
        ("token", &first, &first, "two"),
        ("authority", &second, &first, "two"),
        ("client certificate", &second, &second, "two"),
    ] {
        mount(folder.path(), &kubeconfig(&server.url, token), own, clients);
        server.demand(Demands::new(own, clients, token));
        assert_eq!(post(&client).await, expected, "{replaced}");
    }

    let complete = kubeconfig(&server.url, "three");
    let (without_user, _) = complete.split_once("users:").unwrap();
    let damages: [&dyn Fn() -> std::io::Result<()>; 5] = [
        &|| std::fs::write(&file, ""),
        &|| std::fs::write(&file, without_user),
        &|| std::fs::write(&file, &complete[..complete.len() - 9]),
        &|| std::fs::remove_file(&file),
        &|| {
            std::fs::write(&file, &complete)
                .and_then(|()| std::fs::write(file.with_file_name("hub.key"), "-----BEG"))
        },
    ];
    for (number, damage) in damages.into_iter().enumerate() {
        damage().unwrap();
        // The 401 lets the client read the file.
        server.demand(Demands::new(&second, &second, "three"));
        assert_eq!(
            post(&client).await,
            Err("the control plane rejects the credentials (401)".to_owned()),
            "{number}"
        );
        server.demand(Demands::new(&second, &second, "two"));
        assert_eq!(post(&client).await, expected, "{number}");
    }

    mount(folder.path(), &complete.replace("home", "moved"), &second, &second);
    eventually("the file is read without a request", async || {
        plane.kubeconfig_workspace().unwrap() == "moved"
    })
    .await;
    assert_eq!(plane.present_certificate_authority().unwrap(), [second.authority.der().to_vec()]);
}

#[tokio::test(flavor = "multi_thread")]
async fn errors_do_not_quote_the_kubeconfig() {
    let folder = tempfile::tempdir().unwrap();
    let identity = Identity::generate();
    let valid = kubeconfig("https://127.0.0.1", "hunter2");
    for (text, fault) in [
        (valid.replace("hunter2,", "hunter2],"), "is not a kubeconfig; check line 4"),
        (
            valid.replace("current-context: kcp", "current-context: hunter2"),
            "has no context with the name",
        ),
        (
            valid.replace("client-key: hub.key", "client-key-data: hunter2"),
            "invalid certificate or key",
        ),
        (valid.replace("hub.key", "missing.key"), "missing.key`, which cannot be read"),
    ] {
        mount(folder.path(), &text, &identity, &identity);
        let error = ControlPlane::open(&folder.path().join("data/kubeconfig"))
            .map(drop)
            .unwrap_err()
            .to_string();
        assert!(error.contains(fault) && !error.contains("hunter2"), "{error}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn endpoints_are_reached_at_their_own_hosts_unless_the_only_one_is_useless() {
    let own = Identity::generate();
    let foreign = Identity::generate();
    let folder = tempfile::tempdir().unwrap();
    let front = Server::start("front", Demands::new(&own, &own, "one")).await;
    let shard = Server::start("shard", Demands::new(&own, &own, "one")).await;
    let unverified = Server::start("unverified", Demands::new(&foreign, &own, "one")).await;
    let rejecting = Server::start("rejecting", Demands::new(&own, &own, "other")).await;
    let plain = Backend::start().await;
    mount(folder.path(), &kubeconfig(&front.url, "one"), &own, &own);
    let plane = ControlPlane::open(&folder.path().join("data/kubeconfig")).unwrap();
    let reach = async |hosts: &[&String]| {
        let endpoints: Vec<_> =
            hosts.iter().map(|host| json!({ "url": format!("{host}/services/e") })).collect();
        let mut slice = APIExportEndpointSlice::new(
            "e",
            serde_json::from_value(json!({ "export": { "name": "e" } })).unwrap(),
        );
        slice.status = serde_json::from_value(json!({ "endpoints": endpoints })).unwrap();
        let mut responses = Vec::new();
        for workspace in plane.virtual_workspaces(&slice).await {
            responses.push(post(&workspace.client("c")).await);
        }
        responses
    };
    let from = |name: &str| Ok(format!("{name} /services/e/clusters/c/x body"));

    // On a busy machine, the first probe can take too long.
    eventually("the only endpoint is reached directly", async || {
        reach(&[&shard.url]).await == [from("shard")]
    })
    .await;
    for useless in [&unverified.url, &rejecting.url, &plain.url] {
        assert_eq!(reach(&[useless]).await, [from("front")], "{useless}");
    }
    let refusal =
        format!("the endpoint at {} does not use TLS, so it gets no credentials", plain.url);
    assert_eq!(
        reach(&[&front.url, &shard.url, &plain.url]).await,
        [from("front"), from("shard"), Err(refusal)]
    );

    // The front would show another shard.
    shard.demand(Demands::new(&foreign, &own, "one"));
    assert!(matches!(&reach(&[&shard.url]).await[..], [Err(_)]));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_only_endpoint_is_not_bypassed_if_there_are_other_shards() {
    let own = Identity::generate();
    let folder = tempfile::tempdir().unwrap();
    let front = Server::start("sharded", Demands::new(&own, &own, "one")).await;
    let broken = Server::start("broken", Demands::new(&own, &own, "other")).await;
    mount(folder.path(), &kubeconfig(&front.url, "one"), &own, &own);
    let plane = ControlPlane::open(&folder.path().join("data/kubeconfig")).unwrap();
    let spec = serde_json::from_value(json!({ "export": { "name": "e" } })).unwrap();
    let mut slice = APIExportEndpointSlice::new("e", spec);
    let endpoint = json!({ "url": format!("{}/services/e", broken.url) });
    slice.status = serde_json::from_value(json!({ "endpoints": [endpoint] })).unwrap();
    let client = plane.virtual_workspaces(&slice).await[0].client("c");
    assert_eq!(
        post(&client).await,
        Err("the control plane rejects the credentials (401)".to_owned())
    );
}
