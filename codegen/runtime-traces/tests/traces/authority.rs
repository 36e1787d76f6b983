//! A collector whose certificate is signed by a private authority.

use std::net::SocketAddr;
use std::process::Command;
use std::sync::Arc;

use counterpart_test_support::collector::Collector;
use counterpart_test_support::identity::Identity;
use counterpart_traces::Traces;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::{ServerConfig, crypto};
use tracing_subscriber::prelude::*;

const TEST: &str = "authority::the_variables_name_the_authority_of_the_collector";
/// Set in the process that exports a span with this name.
const SPAN: &str = "COUNTERPART_TEST_SPAN";
const GENERAL: &str = "OTEL_EXPORTER_OTLP_CERTIFICATE";
const FOR_TRACES: &str = "OTEL_EXPORTER_OTLP_TRACES_CERTIFICATE";

/// Terminates TLS in front of the collector.
async fn serve_tls(identity: Identity, collector: SocketAddr) -> SocketAddr {
    let config =
        ServerConfig::builder_with_provider(Arc::new(crypto::aws_lc_rs::default_provider()));
    let config = config.with_safe_default_protocol_versions().unwrap().with_no_client_auth();
    let config =
        config.with_single_cert(vec![identity.certificate.into()], identity.key.into()).unwrap();
    let acceptor = TlsAcceptor::from(Arc::new(config));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move {
        while let Ok((stream, _)) = listener.accept().await {
            let Ok(mut stream) = acceptor.accept(stream).await else { continue };
            let mut plain = TcpStream::connect(collector).await.unwrap();
            let _ = tokio::io::copy_bidirectional(&mut stream, &mut plain).await;
        }
    });
    address
}

/// Runs the test again in a process with these variables, and returns its output.
async fn export(
    span: &str,
    url: &str,
    variables: &[(&str, &str)],
    folder: &tempfile::TempDir,
) -> String {
    let mut again = Command::new(std::env::current_exe().unwrap());
    again
        .args(["--exact", TEST, "--nocapture"])
        .current_dir(folder)
        .env_clear()
        .envs(variables.iter().copied());
    again.env(SPAN, span).env("OTEL_EXPORTER_OTLP_ENDPOINT", url);
    let output = tokio::task::spawn_blocking(move || again.output()).await.unwrap().unwrap();
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[tokio::test]
async fn the_variables_name_the_authority_of_the_collector() {
    if let Ok(name) = std::env::var(SPAN) {
        let Ok(traces) = Traces::from_env("shop").inspect_err(|error| println!("{error}")) else {
            return;
        };
        let _subscriber =
            tracing::subscriber::set_default(tracing_subscriber::registry().with(traces.layer()));
        drop(tracing::info_span!("job", otel.name = name.as_str()));
        return;
    }
    let collector = Collector::start();
    let identity = Identity::generate();
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("own.pem"), identity.authority.pem()).unwrap();
    std::fs::write(folder.path().join("other.pem"), Identity::generate().authority.pem()).unwrap();
    std::fs::write(folder.path().join("empty.pem"), "").unwrap();
    let url = format!("https://{}", serve_tls(identity, collector.address()).await);

    export("general", &url, &[(GENERAL, "own.pem")], &folder).await;
    export("for traces", &url, &[(GENERAL, "other.pem"), (FOR_TRACES, "own.pem")], &folder).await;
    export("untrusted", &url, &[(GENERAL, "other.pem")], &folder).await;
    export(
        "plain",
        &format!("http://{}", collector.address()),
        &[(GENERAL, "missing.pem")],
        &folder,
    )
    .await;
    for (file, reason) in
        [("missing.pem", "cannot be read"), ("empty.pem", "must contain certificates")]
    {
        let output = export("invalid", &url, &[(GENERAL, file)], &folder).await;
        assert!(output.contains(&format!("{GENERAL} {reason}")), "{output}");
    }
    let names: Vec<_> = collector.spans().into_iter().map(|span| span.name).collect();
    assert_eq!(names, ["general", "for traces", "plain"]);
}
