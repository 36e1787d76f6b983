//! The HTTP server of a provider.

use axum::Router;
use axum::body::Body;
use axum::extract::Request;
use axum::response::{IntoResponse, Response};
use http::{HeaderValue, StatusCode};
use hyper_util::rt::TokioIo;
use serde_json::{Map, Value, json};
use tokio::io::{AsyncReadExt, AsyncWriteExt};

/// Describes each request in its response. `/never` does not respond, `/upgrade` switches to a
/// protocol that sends each byte back, and `/stream` sends the request body back as it arrives.
#[derive(Debug, Clone)]
pub struct Backend {
    pub url: String,
}

impl Backend {
    pub async fn start() -> Self {
        Self::serve(Router::new().fallback(respond)).await
    }

    /// Starts a server with other routes.
    pub async fn serve(routes: Router) -> Self {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let url = format!("http://{}", listener.local_addr().unwrap());
        tokio::spawn(async move { axum::serve(listener, routes).await });
        Self { url }
    }
}

async fn respond(mut request: Request) -> Response {
    match request.uri().path() {
        "/never" => std::future::pending().await,
        "/stream" => request.into_body().into_response(),
        "/upgrade" => {
            tokio::spawn(send_back(hyper::upgrade::on(&mut request)));
            let headers = [("connection", "upgrade"), ("upgrade", "echo")];
            (StatusCode::SWITCHING_PROTOCOLS, headers, Body::empty()).into_response()
        }
        path => {
            let headers = request
                .headers()
                .iter()
                .map(|(name, value)| (name.to_string(), value.to_str().unwrap().into()));
            let headers: Map<String, Value> = headers.collect();
            let target = request.uri().path_and_query().unwrap().as_str();
            let text = json!({ "method": request.method().as_str(), "target": target, "headers": headers }).to_string();
            let mut response = text.into_response();
            if path == "/missing" {
                *response.status_mut() = StatusCode::NOT_FOUND;
            }
            response.headers_mut().insert("set-cookie", HeaderValue::from_static("portal=stolen"));
            response.headers_mut().insert("x-own", HeaderValue::from_static("kept"));
            response
        }
    }
}

async fn send_back(upgrade: hyper::upgrade::OnUpgrade) {
    let mut stream = TokioIo::new(upgrade.await.unwrap());
    let mut byte = [0];
    while stream.read_exact(&mut byte).await.is_ok() {
        stream.write_all(&byte).await.unwrap();
        stream.flush().await.unwrap();
    }
}
