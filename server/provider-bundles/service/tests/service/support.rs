//! A server with temporary files, and raw HTTP requests.

use counterpart_identity::{
    ExpectedClaims, Grant, KeySource, PrincipalType, Secret, TokenRules, mint,
};
use counterpart_process::{Limits, LogFormat};
use counterpart_server::settings::{ApiSwitch, Settings};
use counterpart_server::{RunningServer, start};
use counterpart_store::Location;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

const SECRET: &[u8] = b"a secret of more than thirty-two bytes\n";
const RELATIONSHIPS: &str = "relationships: |-\n  platform:plexsphere#admin@user:ada\n";
/// Maximum time to wait for the server.
const PATIENCE: Duration = Duration::from_secs(20);

/// A directory with the files that a server needs.
pub(crate) struct ServerFiles(TempDir);

impl ServerFiles {
    pub(crate) fn new() -> Self {
        let files = Self(tempfile::tempdir().unwrap());
        std::fs::write(files.file("secret"), SECRET).unwrap();
        std::fs::write(files.file("relationships.yaml"), RELATIONSHIPS).unwrap();
        files
    }

    pub(crate) fn path(&self) -> &Path {
        self.0.path()
    }

    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    pub(crate) fn settings(&self) -> Settings {
        Settings {
            listen: vec![SocketAddr::from(([127, 0, 0, 1], 0))],
            database: Location::File(self.file("bundles.db")),
            postgres_connections: None,
            spicedb: None,
            keys: KeySource::Secret(self.file("secret")),
            expected: expected(),
            token_rules: TokenRules::for_relationships(),
            cursor_keys: None,
            relationships: Some(self.file("relationships.yaml")),
            outbox_interval: Duration::from_millis(20),
            api: ApiSwitch::On,
            log: LogFormat::Text,
            limits: Limits::default(),
            problem_type_base: None,
            idle_timeout: None,
            shutdown_delay: Duration::ZERO,
        }
    }

    pub(crate) async fn start(&self) -> RunningServer {
        start(self.settings()).await.unwrap()
    }

    pub(crate) async fn start_with(&self, limits: impl FnOnce(&mut Limits)) -> RunningServer {
        let mut settings = self.settings();
        limits(&mut settings.limits);
        start(settings).await.unwrap()
    }
}

fn expected() -> ExpectedClaims {
    ExpectedClaims { issuer: "counterpart".to_owned(), audience: "provider-bundles".to_owned() }
}

pub(crate) fn token(subject: &str) -> String {
    let principal_type = PrincipalType::User;
    let from = SystemTime::now();
    let ttl = Duration::from_mins(10);
    mint(
        &Secret::parse(SECRET).unwrap(),
        &expected(),
        &Grant { subject, principal_type, from, ttl },
    )
}

/// A request with a token for the subject, and additional header lines.
pub(crate) fn request(line: &str, subject: &str, more: &str, body: &str) -> String {
    let token = token(subject);
    let length = body.len();
    let length =
        if body.is_empty() { String::new() } else { format!("Content-Length: {length}\r\n") };
    let body_type = if body.is_empty() { "" } else { "Content-Type: application/json\r\n" };
    format!(
        "{line} HTTP/1.1\r\nHost: test\r\nAuthorization: Bearer {token}\r\n{length}{body_type}{more}\r\n{body}"
    )
}

/// The body of a request that creates a bundle.
pub(crate) fn bundle(slug: &str) -> String {
    format!(
        r#"{{"slug":"{slug}","display_name":"A bundle","provider":"aws","provider_packages":[{{"source":"xpkg.upbound.io/upbound/provider-aws","version":"v1.2.3"}}],"provider_config_api_version":"aws.upbound.io/v1beta1"}}"#
    )
}

/// Sends a text, and reads until the server closes the connection.
pub(crate) async fn send(address: SocketAddr, text: &str) -> String {
    let mut stream = connect(address).await;
    // The server may already have responded and closed the connection.
    let _ = stream.write_all(text.as_bytes()).await;
    rest(&mut stream).await
}

pub(crate) async fn get(address: SocketAddr, path: &str, subject: &str) -> String {
    send(address, &request(&format!("GET {path}"), subject, "Connection: close\r\n", "")).await
}

pub(crate) async fn connect(address: SocketAddr) -> TcpStream {
    TcpStream::connect(address).await.unwrap()
}

/// Reads until the server closes the connection.
pub(crate) async fn rest(stream: &mut TcpStream) -> String {
    let mut bytes = Vec::new();
    // After a reset, the part that was read still counts.
    let _ = tokio::time::timeout(PATIENCE, stream.read_to_end(&mut bytes)).await.expect("no end");
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Reads what is available.
pub(crate) async fn some(stream: &mut TcpStream) -> String {
    let mut bytes = vec![0; 64 << 10];
    let length =
        tokio::time::timeout(PATIENCE, stream.read(&mut bytes)).await.expect("nothing").unwrap();
    String::from_utf8_lossy(&bytes[..length]).into_owned()
}

/// Checks status and problem code, and the headers that every problem has.
pub(crate) fn check(answer: &str, status: u16, code: &str) {
    assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{answer}");
    assert!(answer.contains(&format!(r#""code":"{code}""#)), "{answer}");
    assert!(answer.contains("\r\nx-request-id: "), "{answer}");
    assert!(answer.contains("\r\ncontent-type: application/problem+json\r\n"), "{answer}");
}
