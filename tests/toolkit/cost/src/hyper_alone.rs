//! The least that a server on hyper costs: it discards each request, and sends a fixed response.

use std::future::poll_fn;
use std::pin::Pin;

use axum::body::Body;
use hyper::body::{Body as _, Incoming};
use hyper::header::{CONTENT_TYPE, HeaderValue};
use hyper::server::conn::http1::Builder;
use hyper::service::service_fn;
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use tokio::net::TcpListener;

pub(crate) async fn serve(listener: TcpListener) -> std::io::Result<()> {
    loop {
        let (stream, _) = listener.accept().await?;
        tokio::spawn(Builder::new().serve_connection(TokioIo::new(stream), service_fn(respond)));
    }
}

async fn respond(request: Request<Incoming>) -> hyper::Result<Response<Body>> {
    // hyper may close a connection with an unread body.
    let mut body = request.into_body();
    while let Some(frame) = poll_fn(|task| Pin::new(&mut body).poll_frame(task)).await {
        frame?;
    }
    let mut response = Response::new(Body::from(r#"{"sku":"ABC-1234","quantity":2,"note":null}"#));
    response.headers_mut().insert(CONTENT_TYPE, HeaderValue::from_static("application/json"));
    Ok(response)
}
