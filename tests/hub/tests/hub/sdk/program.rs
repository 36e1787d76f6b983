//! The quickstart program with the variables and files of a pod.

use super::{GROUP, KCP, init};
use counterpart_hub_protocol::PUBLIC_PATHS;
use counterpart_hub_tests::{Backend, ENTRIES, Program, Trouble, World, eventually};
use counterpart_test_support::programs::program;
use serde_json::json;
use std::process::{Command, Output};
use std::sync::Arc;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpListener;
use tokio::sync::mpsc;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::PrivateKeyDer;
use tokio_rustls::rustls::{ServerConfig, crypto};

const VARIABLES: &str = "KEDGE_PROVIDER_KUBECONFIG KEDGE_CATALOGENTRY_FILE KEDGE_PROVIDER_NAME \
                         KEDGE_SCHEMAS_DIR KEDGE_PROVIDER_URL KEDGE_BIND_GROUPS KEDGE_INIT_WAIT \
                         KEDGE_ALLOW_DATA_LOSS KEDGE_HUB_URL KEDGE_HUB_TOKEN KEDGE_HUB_CA_FILE \
                         KEDGE_HUB_INSECURE KEDGE_KEEP_REMOVED_KINDS";

/// The program with all variables empty, as a chart renders values that are not set.
pub(super) fn quickstart() -> Command {
    let mut command = Command::new(program("quickstart"));
    command.env_clear().envs(VARIABLES.split_whitespace().map(|name| (name, "")));
    command.env("KEDGE_LISTEN_ADDRESS", "127.0.0.1").env("PORT", "0");
    command
}

/// Status and body of the response to a GET request.
pub(super) async fn get(url: &str, token: &str) -> (u16, String) {
    let client = reqwest::Client::builder().no_proxy().tls_certs_only([]).build().unwrap();
    let response = client.get(url).bearer_auth(token).send().await.unwrap();
    (response.status().as_u16(), response.text().await.unwrap())
}

pub(super) async fn run(mut command: Command) -> Output {
    tokio::task::spawn_blocking(move || command.output().unwrap()).await.unwrap()
}

/// A server with a certificate of its own. It reports the head of each request, or that the client
/// refused the certificate.
struct TlsHub {
    url: String,
    certificate: String,
    connections: mpsc::UnboundedReceiver<String>,
}

impl TlsHub {
    async fn start() -> Self {
        let identity = rcgen::generate_simple_self_signed(["127.0.0.1".to_owned()]).unwrap();
        let key = PrivateKeyDer::Pkcs8(identity.signing_key.serialize_der().into());
        let config =
            ServerConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()));
        let config = config.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
        let acceptor = TlsAcceptor::from(Arc::new(
            config.with_single_cert(vec![identity.cert.der().clone()], key).unwrap(),
        ));
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("https://{}", listener.local_addr().unwrap());
        let (sender, connections) = mpsc::unbounded_channel();
        tokio::spawn(async move {
            while let Ok((stream, _)) = listener.accept().await {
                let Ok(stream) = acceptor.accept(stream).await else {
                    let _ = sender.send("refused".to_owned());
                    continue;
                };
                let mut stream = BufReader::new(stream);
                let mut head = String::new();
                while stream.read_line(&mut head).await.is_ok_and(|length| length > 2) {}
                let _ = stream.write_all(b"HTTP/1.1 503 Busy\r\ncontent-length: 0\r\n\r\n").await;
                let _ = sender.send(head);
            }
        });
        Self { url, certificate: identity.cert.pem(), connections }
    }

    /// The report of the next connection. If the certificate is trusted, those without a request
    /// are skipped: on a busy machine, the provider gives up during a handshake and tries again.
    async fn next_connection(&mut self, is_trusted: bool) -> String {
        loop {
            let connection = self.connections.recv().await.unwrap();
            if !is_trusted || connection.contains("HTTP/") {
                return connection;
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn without_arguments_and_kubeconfig_it_serves_pages_and_sends_heartbeats() {
    let folder = tempfile::tempdir().unwrap();
    for (variable, value, is_trusted) in [
        ("KEDGE_HUB_CA_FILE", "own.pem", true),
        ("SSL_CERT_FILE", "own.pem", true),
        ("KEDGE_HUB_INSECURE", "true", true),
        ("KEDGE_HUB_CA_FILE", "other.pem", false),
    ] {
        let mut hub = TlsHub::start().await;
        std::fs::write(folder.path().join("own.pem"), &hub.certificate).unwrap();
        std::fs::write(folder.path().join("other.pem"), TlsHub::start().await.certificate).unwrap();
        let mut command = quickstart();
        command.envs([
            ("KEDGE_HUB_URL", &*hub.url),
            ("KEDGE_HUB_TOKEN", "hub-token\n"),
            ("KEDGE_PROVIDER_NAME", "other"),
        ]);
        let provider = Program::start(command.env(variable, value).current_dir(&folder));
        let connection =
            tokio::time::timeout(super::PATIENCE, hub.next_connection(is_trusted)).await.unwrap();
        let expected =
            ["POST /api/providers/other/heartbeat ", "authorization: Bearer hub-token\r\n"];
        assert_eq!(
            expected.iter().all(|part| connection.contains(part)),
            is_trusted,
            "{variable}: {connection}"
        );
        eventually("a refusal names the flag", async || {
            is_trusted || provider.log().contains("--hub-ca-file")
        })
        .await;

        for (path, status, text) in [
            ("/", 200, "<"),
            ("/healthz", 200, "alive"),
            ("/readyz", 503, "no kubeconfig"),
            ("/greetings", 503, "no kubeconfig"),
        ] {
            let response = get(&format!("{}{path}", provider.url), "any").await;
            assert!(response.0 == status && response.1.contains(text), "{path}: {response:?}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn a_mistake_in_a_file_is_reported_with_its_name() {
    let definition = quickstart::manifest().schemas.remove(0);
    let cases: [(&str, &str, &[u8], &str); 8] = [
        (
            "init --schemas .",
            "b.yml",
            definition.as_bytes(),
            "b.yml: `greetings.quickstart.providers.kedge.faros.sh` is defined twice",
        ),
        (
            "init --schemas .",
            "b.yaml",
            b"kind: Kustomization",
            "b.yaml: expected a CustomResourceDefinition",
        ),
        ("init --schemas .", "b.yaml", b"# caf\xe9", "b.yaml: not valid UTF-8"),
        ("init --schemas missing", "b", b"", "missing: "),
        ("init --catalog-entry b", "b", b"# nothing", "b: expected a YAML document"),
        ("init --catalog-entry b", "b", b"spec:\n  a: 1\n  a: 2", "b: line 3"),
        (
            "init --catalog-entry b",
            "b",
            b"{ metadata: { name: a }, spec: {} }",
            "b: `spec.displayName` is required",
        ),
        ("serve --kubeconfig missing", "b", b"", "missing"),
    ];
    for (arguments, name, content, expected) in cases {
        let folder = tempfile::tempdir().unwrap();
        std::fs::write(folder.path().join("a.yaml"), &definition).unwrap();
        std::fs::write(folder.path().join(name), content).unwrap();
        let mut command = quickstart();
        command.args(arguments.split(' ')).current_dir(&folder);
        let output = run(command).await;
        let message = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && message.contains(expected),
            "{arguments}: {message}"
        );
    }
}

const ENTRY: &str = "---
kind: Provider
---
kind: CatalogEntry
metadata:
  name: quickstart
  annotations:
    providers.kedge.faros.sh/public-paths: /hooks/*
    example.com/empty:
spec:
  displayName: Grüße
  edgeProxyAccess: true
  backend: { url: 'http://127.0.0.1:1', healthpath: /up }
  apiExport:
    name: quickstart.providers.kedge.faros.sh
    permissionClaims:
      - { resource: secrets, verbs: [get, lsit] }
      - { resource: configmap, verbs: [get] }
      - { group: authentication.k8s.io, resource: tokenreviews, verbs: [create] }
      - { group: example.com, resource: widgets, verbs: [get] }
";

#[tokio::test(flavor = "multi_thread")]
async fn init_waits_reads_files_from_windows_and_names_what_it_skips() {
    let world = World::start().await;
    let access = world.provision("renamed").await;
    let folder = tempfile::tempdir().unwrap();
    let greetings = quickstart::manifest().schemas.remove(0);
    let waves = greetings.replace("greeting", "wave").replace("Greeting", "Wave");
    let schemas = format!("\u{feff}---\n{greetings}\n---\n{waves}\n---\n").replace('\n', "\r\n");
    let entry: Vec<_> =
        format!("\u{feff}{ENTRY}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    for (name, content) in
        [("kinds.yml", schemas.as_bytes()), ("._kinds.yml", b"\0"), ("entry", &entry)]
    {
        std::fs::write(folder.path().join(name), content).unwrap();
    }
    let mut command = quickstart();
    command.arg("init").current_dir(&folder).env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig);
    command.envs([
        ("KEDGE_SCHEMAS_DIR", "."),
        ("KEDGE_CATALOGENTRY_FILE", "entry"),
        ("KEDGE_PROVIDER_NAME", "renamed"),
    ]);

    let relay = world.provider_relay();
    relay.cause(Trouble::Outage);
    let (output, ()) = tokio::join!(run(command), async {
        eventually("init tries again", async || relay.requests().len() > 1).await;
        relay.cause(Trouble::None);
    });
    let log = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{log}");
    for expected in [
        "`spec.edgeProxyAccess` is not supported",
        "`spec.backend.healthpath` is not supported",
        "the kind \"Provider\" is not supported",
        "`tokenreviews.authentication.k8s.io` is skipped, because kcp cannot grant it",
        "`widgets.example.com` is not in the export yet",
        "the verb `lsit` of the claim on `secrets`",
        "did you mean `configmaps`?",
        "list plain prefixes",
    ] {
        assert_eq!(log.matches(expected).count(), 1, "{expected}: {log}");
    }
    let export = access.account.get(&format!("{KCP}/v1alpha2/apiexports/{GROUP}")).await.unwrap();
    let entry = access.account.get(&format!("{ENTRIES}/renamed")).await.unwrap();
    let count = |list: &serde_json::Value| list.as_array().unwrap().len();
    let claims = &entry["spec"]["apiExport"]["permissionClaims"];
    assert_eq!(
        [&export["spec"]["resources"], &export["spec"]["permissionClaims"], claims].map(count),
        [2, 1, 3]
    );
    assert_eq!(entry["spec"]["displayName"], "Grüße");
    assert_eq!(entry["metadata"]["annotations"]["example.com/empty"], json!(""));
}

#[tokio::test(flavor = "multi_thread")]
async fn public_paths_that_an_operator_has_added_survive_init() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    let mut manifest = quickstart::manifest();
    manifest.catalog_entry = manifest.catalog_entry.replace(PUBLIC_PATHS, "example.com/other");
    init(&access, manifest.clone()).await.unwrap();
    let entry = format!("{ENTRIES}/quickstart");
    let annotation = json!({ "metadata": { "annotations": { PUBLIC_PATHS: "/" } } });
    access.account.patch(&entry, &annotation).await;

    init(&access, manifest).await.unwrap();
    let entry = access.account.get(&entry).await.unwrap();
    assert_eq!(entry["metadata"]["annotations"][PUBLIC_PATHS], "/");
}

#[tokio::test(flavor = "multi_thread")]
async fn heartbeats_to_a_loopback_address_bypass_the_proxy() {
    let (sender, mut arrivals) = mpsc::unbounded_channel();
    let serve = async |name: &'static str| {
        let sender = sender.clone();
        let report = async move || sender.send(name).unwrap_or_default();
        Backend::serve(axum::Router::new().fallback(report)).await.url
    };
    let (hub, proxy) = (serve("hub").await, serve("proxy").await);
    let mut command = quickstart();
    command.envs([("KEDGE_HUB_URL", &*hub), ("KEDGE_HUB_TOKEN", "token"), ("HTTP_PROXY", &*proxy)]);
    let _provider = Program::start(&mut command);
    assert_eq!(tokio::time::timeout(super::PATIENCE, arrivals.recv()).await, Ok(Some("hub")));
}

#[tokio::test(flavor = "multi_thread")]
async fn a_misspelled_variable_that_restricts_access_stops_the_provider() {
    let mut command = Command::new(program("quickstart"));
    command.args(["serve", "--kubeconfig", "missing"]);
    command.env_clear().env("KEDGE_LISTEN_ADRESS", "127.0.0.1");
    let output = run(command).await;
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(
        output.status.code() == Some(2) && errors.contains("looks like `KEDGE_LISTEN_ADDRESS`"),
        "{errors}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn init_names_the_groups_that_lose_their_grant() {
    let world = World::start().await;
    let access = world.provision("quickstart").await;
    for (groups, warnings) in [("a,b", 0), ("a", 1)] {
        let mut command = quickstart();
        command
            .args(["init", "--bind-groups", groups])
            .env("KEDGE_PROVIDER_KUBECONFIG", &access.kubeconfig);
        let log = String::from_utf8(run(command).await.stderr).unwrap();
        assert_eq!(
            ["loses the right", "Group `b` loses"].map(|text| log.matches(text).count()),
            [warnings; 2],
            "{log}"
        );
    }
}
