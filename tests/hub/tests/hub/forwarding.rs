//! The hub as a reverse proxy: addresses, TLS, slow uploads and slow providers.

use crate::proxies::read_until;
use crate::resilience::report_health;
use crate::sdk::SHOP;
use axum::Router;
use axum::extract::{Request, State};
use axum::response::IntoResponse;
use axum::routing::{get, post};
use counterpart_hub_tests::{Backend, Identity, World, catalogue_entry, token};
use counterpart_test_support::programs::program;
use futures::StreamExt;
use futures::stream::FuturesUnordered;
use http::StatusCode;
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::watch;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::server::WebPkiClientVerifier;
use tokio_rustls::rustls::server::danger::ClientCertVerifier;
use tokio_rustls::rustls::{ServerConfig, crypto};

#[tokio::test(flavor = "multi_thread")]
async fn a_backend_knows_its_public_address_and_its_redirects_lead_there() {
    let world = World::start().await;
    let redirect = async |request: Request| {
        let host = &request.headers()["host"];
        let target = &request.headers()["x-target"];
        let location = target.to_str().unwrap().replace("OWN", host.to_str().unwrap());
        (StatusCode::TEMPORARY_REDIRECT, [("location", location)]).into_response()
    };
    let redirecting = Backend::serve(Router::new().fallback(redirect)).await;
    world
        .add_public_provider(
            "moved",
            catalogue_entry("moved", &format!("{}/base", redirecting.url)),
        )
        .await;
    for (sent, received) in [
        ("/base/target?a=b", "/services/providers/moved/target?a=b"),
        ("http://OWN/base/folder/", "/services/providers/moved/folder/"),
        ("/services/providers/moved/target", "/services/providers/moved/target"),
        ("sibling", "sibling"),
        ("https://id.example/base/login", "https://id.example/base/login"),
    ] {
        let request = http::Request::get("/services/providers/moved/x").header("x-target", sent);
        assert_eq!(
            world.send(request.body(String::new()).unwrap()).await.headers["location"],
            received
        );
    }

    let mut entry = catalogue_entry("echo", &Backend::start().await.url);
    entry["ui"]["children"] = json!([{ "displayName": "Daily", "builtinRoute": "reports.daily" }]);
    world.add_public_provider("echo", entry).await;
    let request =
        http::Request::post("/services/providers/echo/x").header("x-forwarded-proto", "https");
    let reply =
        world.send(request.header("host", "hub.example").body("four".to_owned()).unwrap()).await;
    for (name, value) in [
        ("x-forwarded-proto", "https"),
        ("x-forwarded-host", "hub.example"),
        ("x-forwarded-prefix", "/services/providers/echo"),
        ("x-forwarded-for", "127.0.0.1"),
        ("content-length", "4"),
    ] {
        assert_eq!(reply.json()["headers"][name], value, "{name}");
    }
    assert_eq!(reply.headers["access-control-expose-headers"], "*");
    assert_eq!(
        world.get("/ui/providers/echo/reports.daily", None).await.json()["target"],
        "/index.html"
    );
    let missing = world.get("/services/providers/nobody/a/b", None).await;
    assert_eq!(missing.json()["instance"], "/services/providers/nobody/a/b");
}

/// A server that terminates TLS in front of another one.
pub(crate) struct SecureBackend {
    pub(crate) url: String,
    /// The certificate of its private authority, as PEM.
    pub(crate) authority: String,
}

impl SecureBackend {
    pub(crate) async fn start(plain_url: &str) -> Self {
        Self::with_clients(plain_url, WebPkiClientVerifier::no_client_auth()).await
    }

    pub(crate) async fn with_clients(
        plain_url: &str,
        clients: Arc<dyn ClientCertVerifier>,
    ) -> Self {
        let Identity { authority, certificate, key } = Identity::generate();
        let config =
            ServerConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()));
        let config = config
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_client_cert_verifier(clients);
        let config = config
            .with_single_cert(vec![certificate.into()], key.serialize_der().try_into().unwrap());
        let acceptor = TlsAcceptor::from(Arc::new(config.unwrap()));

        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}", listener.local_addr().unwrap());
        let plain = plain_url.replace("http://", "");
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let handshake = acceptor.accept(stream);
                let plain = TcpStream::connect(plain.clone());
                tokio::spawn(async {
                    tokio::io::copy_bidirectional(&mut handshake.await?, &mut plain.await?).await
                });
            }
        });
        Self { url, authority: authority.pem() }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_provider_behind_tls_needs_a_known_authority() {
    let mut world = World::start().await;
    let tools =
        post(async |body: String| crate::mcp::respond(&serde_json::from_str(&body).unwrap(), 1));
    let backend =
        Backend::serve(Router::new().route("/mcp", tools).fallback(async || "secure")).await;
    let secure = SecureBackend::start(&backend.url).await;
    let provider =
        world.add_public_provider("secure", catalogue_entry("secure", &secure.url)).await;
    assert_eq!(
        world.get("/services/providers/secure/x", None).await.code(),
        "provider_unreachable"
    );

    let file = world.folder.path().join("authority.pem");
    // As an editor of Windows saves it.
    std::fs::write(&file, format!("\u{feff}{}", secure.authority.replace('\n', "\r\n"))).unwrap();
    world.settings.provider_ca_file = Some(file);
    world.restart().await;
    world.wait_until_ready().await;
    for path in ["/services/providers/secure/x", "/ui/providers/secure/"] {
        assert_eq!(world.get(path, None).await.text, "secure");
    }
    // The health check uses TLS too.
    report_health(&world, &provider, "2").await;
    world.add_tenant(SHOP, "ada").await;
    world.enable(SHOP, "secure").await;
    crate::mcp::Assistant::connect(&world, "default").await.wait_for_tool("secure__tool1").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn a_steady_upload_may_take_longer_than_a_request() {
    let mut world = World::start().await;
    let backend = Backend::serve(
        Router::new().fallback(async |body: String| format!("{} bytes.", body.len())),
    )
    .await;
    world.add_public_provider("store", catalogue_entry("store", &backend.url)).await;
    // A busy machine must not pause for four fifths of this time.
    world.request_timeout = Duration::from_secs(15);
    world.restart().await;
    world.wait_until_ready().await;

    let mut stream = TcpStream::connect(world.url.replace("http://", "")).await.unwrap();
    let head =
        "PUT /services/providers/store/file HTTP/1.1\r\nHost: hub\r\nContent-Length: 180\r\n\r\n";
    stream.write_all(head.as_bytes()).await.unwrap();
    // The server cancels other requests two seconds after their time.
    for _ in 0..180 {
        tokio::time::sleep(Duration::from_millis(100)).await;
        stream.write_all(b"x").await.unwrap();
    }
    assert!(read_until(&mut stream, "\r\n\r\n").await.starts_with("HTTP/1.1 200"));
    assert_eq!(read_until(&mut stream, ".").await, "180 bytes.");
}

/// Starts a server whose listen queue holds a burst of connections. With the usual 128 places, the
/// hub would have to wait for the server in order to connect, and could give up.
fn serve_with_long_queue(routes: Router) -> String {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.1:0".parse().unwrap()).unwrap();
    let listener = socket.listen(1024).unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move { axum::serve(listener, routes).await });
    url
}

#[tokio::test(flavor = "multi_thread")]
async fn a_thousand_requests_for_a_slow_provider_hold_up_no_other() {
    const REQUESTS: usize = 1000;
    const SHARE: usize = 256;
    assert!(
        counterpart_process::allow_open_files(4096) >= 4096,
        "this test needs 4,096 open files"
    );
    let mut world = World::without_hub().await;
    world.request_timeout = Duration::from_mins(10);
    let _hub = world.spawn_hub(&program("counterpart-hub"), &world.kubeconfig.clone());
    world.wait_until_ready().await;
    let release = watch::Sender::new(false);
    let wait = async |State(mut release): State<watch::Receiver<bool>>| {
        drop(release.wait_for(|go| *go).await);
    };
    let slow = serve_with_long_queue(
        Router::new().route("/slow", get(wait)).with_state(release.subscribe()),
    );
    world.add_public_provider("slow", catalogue_entry("slow", &slow)).await;
    let other = world
        .add_public_provider("other", catalogue_entry("other", &Backend::start().await.url))
        .await;

    // All connections stay open, also those whose request is refused.
    let mut callers = FuturesUnordered::new();
    for _ in 0..REQUESTS {
        let mut stream = TcpStream::connect(world.url.replace("http://", "")).await.unwrap();
        stream
            .write_all(b"GET /services/providers/slow/slow HTTP/1.1\r\nHost: hub\r\n\r\n")
            .await
            .unwrap();
        callers.push(async { (read_until(&mut stream, "\r\n\r\n").await, stream) });
    }
    let refused: Vec<_> = callers.by_ref().take(REQUESTS - SHARE).collect().await;
    assert!(
        refused
            .iter()
            .all(|(head, _)| head.starts_with("HTTP/1.1 503") && head.contains("retry-after: 1"))
    );

    assert_eq!(
        world.get("/services/providers/slow/slow", None).await.code(),
        "provider_overloaded"
    );
    report_health(&world, &other, "2").await;
    for path in ["/", "/api/providers", "/ui/providers/other/"] {
        assert_eq!(world.get(path, Some(&token("ada"))).await.status, 200, "{path}");
    }
    assert_eq!(world.get("/services/providers/other/x", None).await.status, 200);

    release.send_replace(true);
    let served: Vec<_> = callers.collect().await;
    assert!(served.iter().all(|(head, _)| head.starts_with("HTTP/1.1 200")));
    assert_eq!(
        world.get("/services/providers/slow/slow", None).await.status,
        200,
        "the places are free again"
    );
}
