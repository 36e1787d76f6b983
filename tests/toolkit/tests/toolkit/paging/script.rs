//! A server on a local port that sends prepared responses in their order, and records the requests.

use std::collections::VecDeque;
use std::sync::{Arc, Mutex};

use axum::body::Body;
use axum::http::{Request, Response};
use counterpart::client::ReqwestTransport;
use tokio::net::TcpListener;

/// A response with JSON.
#[derive(Clone, Copy)]
pub(super) struct Prepared {
    pub(super) status: u16,
    /// `ORIGIN` stands for that of the server, as it does in the body.
    pub(super) link: &'static str,
    pub(super) body: &'static str,
}

pub(super) fn ok(body: &'static str) -> Prepared {
    Prepared { status: 200, link: "", body }
}

#[derive(Clone)]
pub(super) struct Script {
    pub(super) origin: String,
    responses: Arc<Mutex<VecDeque<Prepared>>>,
    requests: Arc<Mutex<Vec<Request<String>>>>,
}

impl Script {
    pub(super) async fn serve(responses: &[Prepared]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let origin = format!("http://{}", listener.local_addr().unwrap());
        let responses = Arc::new(Mutex::new(responses.iter().copied().collect()));
        let script = Self { origin, responses, requests: Arc::default() };
        let shared = script.clone();
        let router = axum::Router::new()
            .fallback(move |request: Request<Body>| shared.clone().respond(request));
        tokio::spawn(
            counterpart::server::serve(listener, router)
                .with_shutdown(std::future::pending())
                .into_future(),
        );
        script
    }

    /// The base URL has the path `/v1`.
    pub(super) fn transport(&self) -> ReqwestTransport {
        ReqwestTransport::new(format!("{}/v1", self.origin))
    }

    /// The target of each request so far, followed by its body.
    pub(super) fn requests(&self) -> Vec<String> {
        let line = |request: &Request<String>| {
            format!("{} {}", request.uri(), request.body()).trim_end().to_owned()
        };
        self.requests.lock().unwrap().iter().map(line).collect()
    }

    /// The value of a header field in each request so far.
    pub(super) fn headers(&self, name: &str) -> Vec<String> {
        let value = |request: &Request<String>| {
            request.headers().get(name).map_or("", |value| value.to_str().unwrap()).to_owned()
        };
        self.requests.lock().unwrap().iter().map(value).collect()
    }

    async fn respond(self, request: Request<Body>) -> Response<Body> {
        let (head, body) = request.into_parts();
        let body = axum::body::to_bytes(body, usize::MAX).await.unwrap();
        self.requests
            .lock()
            .unwrap()
            .push(Request::from_parts(head, String::from_utf8(body.to_vec()).unwrap()));
        let prepared = self
            .responses
            .lock()
            .unwrap()
            .pop_front()
            .unwrap_or(Prepared { status: 500, ..ok("") });
        let mut response =
            Response::builder().status(prepared.status).header("content-type", "application/json");
        if !prepared.link.is_empty() {
            response = response.header("link", prepared.link.replace("ORIGIN", &self.origin));
        }
        response.body(Body::from(prepared.body.replace("ORIGIN", &self.origin))).unwrap()
    }
}
