//! Restarts under load behind nginx.

use super::serving::{Running, hold_clock};
use axum::Router;
use axum::routing::post;
use counterpart_test_support::components::component;
use counterpart_test_support::nginx::Nginx;
use counterpart_test_support::random::sample_or_all;
use std::net::SocketAddr;
use std::path::Path;
use std::time::Duration;
use tempfile::TempDir;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::sync::mpsc;

const CALLERS: usize = 8;
const DELAY: Duration = Duration::from_secs(5);

/// Sends each request to one server, over connections that it keeps alive, and repeats none.
struct Balancer {
    nginx: Nginx,
    folder: TempDir,
}

impl Balancer {
    fn start(program: &Path, servers: &[Running]) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let mut upstreams = String::new();
        let mut choice = String::new();
        for (index, Running { address, .. }) in servers.iter().enumerate() {
            upstreams.push_str(&format!(
                "upstream server{index} {{ server {address}; keepalive {CALLERS}; }}\n"
            ));
            choice.push_str(&format!(
                "if (-f $document_root/{index}) {{ set $chosen server{index}; }}\n"
            ));
        }
        let server = format!(
            "root .; set $chosen server0;
            {choice}
            location / {{
                proxy_pass http://$chosen; proxy_next_upstream off;
                proxy_http_version 1.1; proxy_set_header Connection '';
            }}"
        );
        Self { nginx: Nginx::start(program, folder.path(), &upstreams, &server), folder }
    }

    fn route_to(&self, server: usize) {
        std::fs::write(self.folder.path().join(server.to_string()), "").unwrap();
    }
}

async fn call(address: SocketAddr) -> std::io::Result<String> {
    let mut stream = TcpStream::connect(address).await?;
    let mut response = String::new();
    stream
        .write_all(
            b"POST / HTTP/1.1\r\nhost: a\r\nconnection: close\r\ncontent-length: 2\r\n\r\nhi",
        )
        .await?;
    stream.read_to_string(&mut response).await?;
    Ok(response)
}

/// As in Kubernetes, the balancer learns of the new server only after the old one has received its
/// signal.
#[tokio::test(start_paused = true)]
async fn a_restart_loses_no_request() {
    let Some(program) = component("COUNTERPART_NGINX") else { return };
    let _hold = hold_clock();
    let restarts = sample_or_all(2, 20);
    let mut servers = Vec::new();
    for index in 0..=restarts {
        let app = Router::new()
            .route("/", post(move |body: String| async move { format!("{body} from {index}") }));
        servers.push(Running::new(app, |limits| limits.shutdown_delay = DELAY).await);
    }
    let balancer = Balancer::start(&program, &servers);
    let (report, mut responses) = mpsc::channel(1);
    for _ in 0..CALLERS {
        let report = report.clone();
        let address = balancer.nginx.address;
        tokio::spawn(async move { while report.send(call(address).await).await.is_ok() {} });
    }
    let mut await_responses_of = async |server: usize| {
        let mut missing = 5 * CALLERS;
        while missing > 0 {
            let response = responses.recv().await.unwrap().unwrap();
            assert!(response.starts_with("HTTP/1.1 200 "), "{response}");
            missing -= usize::from(response.ends_with(&format!("hi from {server}")));
        }
    };

    let _last = servers.pop();
    for (index, old) in servers.into_iter().enumerate() {
        await_responses_of(index).await;
        let stopping = tokio::spawn(old.stop());
        await_responses_of(index).await;
        balancer.route_to(index + 1);
        await_responses_of(index + 1).await;
        assert!(!stopping.is_finished());
        tokio::time::advance(2 * DELAY).await;
        while !stopping.is_finished() {
            await_responses_of(index + 1).await;
        }
        stopping.await.unwrap();
    }
    await_responses_of(restarts).await;
}
