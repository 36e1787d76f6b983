//! Calls over TLS, to a server whose certificate is created by the test.

use axum::serve::Listener;
use counterpart::client::ReqwestTransport;
use std::error::Error;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::server::TlsStream;

use crate::calls::kennel::client::Client;

struct TlsListener(TcpListener, TlsAcceptor);

impl Listener for TlsListener {
    type Io = TlsStream<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            let (stream, address) = Listener::accept(&mut self.0).await;
            // a client that rejects the certificate ends the connection
            if let Ok(stream) = self.1.accept(stream).await {
                return (stream, address);
            }
        }
    }

    fn local_addr(&self) -> std::io::Result<Self::Addr> {
        self.0.local_addr()
    }
}

/// Starts a server for `https://localhost`, and returns its base URL and its certificate.
async fn serve() -> (String, reqwest::Certificate) {
    let own = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    let certificate = reqwest::Certificate::from_der(own.cert.der()).unwrap();
    let provider = Arc::new(tokio_rustls::rustls::crypto::aws_lc_rs::default_provider());
    let config = ServerConfig::builder_with_provider(provider)
        .with_safe_default_protocol_versions()
        .unwrap();
    let config = config
        .with_no_client_auth()
        .with_single_cert(vec![own.cert.into()], own.signing_key.into())
        .unwrap();
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let base = format!("https://localhost:{}", listener.local_addr().unwrap().port());
    let listener = TlsListener(listener, TlsAcceptor::from(Arc::new(config)));
    let router = axum::Router::new().fallback(async || http::StatusCode::NO_CONTENT);
    tokio::spawn(async move { axum::serve(listener, router).await });
    (base, certificate)
}

#[tokio::test]
async fn trusted_certificates() {
    let (base, certificate) = serve().await;
    let trusting = reqwest::Client::builder().tls_certs_only([certificate]);
    let client = Client::new(ReqwestTransport::with_builder(trusting, base).unwrap());
    assert_eq!(client.clone_().reply().await.unwrap().status(), 204);
}

#[tokio::test]
async fn unknown_certificates_are_rejected() {
    let (base, _) = serve().await;
    let error = Client::new(base).clone_().await.unwrap_err();
    assert!(error.is_not_done());
    let mut cause: &dyn Error = &error;
    while let Some(next) = cause.source() {
        cause = next;
    }
    assert!(cause.to_string().starts_with("invalid peer certificate"), "{cause}");
}
