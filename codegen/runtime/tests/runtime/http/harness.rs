//! Runs a test in process and over TCP.

use super::client::Client;
use super::shop::Shop;
use counterpart::server::Service;
use std::io::{Result, Write};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex, OnceLock};
use tracing::Dispatch;
use tracing::level_filters::LevelFilter;
use tracing_subscriber::fmt::format::FmtSpan;

pub async fn serve(service: Service) -> SocketAddr {
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    tokio::spawn(async move { axum::serve(listener, axum::Router::from(service)).await });
    address
}

/// Runs a test with an in-process client, through an axum router, and over TCP. The clients
/// don't retry.
pub async fn everywhere(test: impl AsyncFn(Client, Shop)) {
    let shop = Shop::default();
    test(Client::new(shop.service()).without_repetition(), shop).await;
    let shop = Shop::default();
    test(Client::new(axum::Router::from(shop.service())).without_repetition(), shop).await;
    let shop = Shop::default();
    let address = serve(shop.service()).await;
    test(Client::new(format!("http://{address}/")).without_repetition(), shop).await;
}

pub fn run(test: impl Future<Output = ()>) {
    tokio::runtime::Builder::new_multi_thread()
        .worker_threads(1)
        .enable_all()
        .build()
        .unwrap()
        .block_on(test);
}

/// A log in memory.
#[derive(Clone, Default)]
struct Log(Arc<Mutex<Vec<u8>>>);

impl Write for Log {
    fn write(&mut self, bytes: &[u8]) -> Result<usize> {
        self.0.lock().unwrap().write(bytes)
    }

    fn flush(&mut self) -> Result<()> {
        Ok(())
    }
}

/// Everything that is logged on this thread during the work, with a line at the end of each span.
pub async fn logged<T>(work: impl Future<Output = T>) -> String {
    // While there is only one subscriber, tracing disables a callsite that a thread without it
    // reaches first.
    static SECOND: OnceLock<Dispatch> = OnceLock::new();
    SECOND.get_or_init(|| {
        Dispatch::new(tracing_subscriber::fmt().with_max_level(LevelFilter::OFF).finish())
    });
    let log = Log::default();
    let writer = log.clone();
    let subscriber = tracing_subscriber::fmt()
        .with_writer(move || writer.clone())
        .without_time()
        .with_ansi(false);
    let guard =
        tracing::subscriber::set_default(subscriber.with_span_events(FmtSpan::CLOSE).finish());
    work.await;
    drop(guard);
    String::from_utf8(log.0.lock().unwrap().clone()).unwrap()
}

/// A builder that does not load the certificates of the system, which takes long.
pub(crate) fn reqwest_builder() -> reqwest::ClientBuilder {
    let builder = reqwest::Client::builder();
    #[cfg(feature = "reqwest")]
    let builder = builder.tls_certs_only([]);
    builder
}
