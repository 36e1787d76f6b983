//! A client that can misbehave: stall, leave, stop reading, or send what a browser would.
//!
//! `encode` turns a call into a [`Request`] of the way's protocol, `http1` or `http2` sends it, and
//! `outcome` interprets the [`Response`].

mod encode;
mod http1;
mod http2;
mod outcome;

use std::net::SocketAddr;

use bytes::Bytes;
use http::{HeaderMap, Method, StatusCode};

pub(crate) use self::outcome::Outcome;
use crate::call::Call;
use crate::trial::soon;
use crate::way::{Target, Version};

#[derive(Debug, Clone)]
pub(crate) struct Request {
    pub(crate) method: Method,
    pub(crate) path: String,
    pub(crate) headers: HeaderMap,
    pub(crate) body: Vec<Bytes>,
    /// If false, the body stays open after its last chunk.
    pub(crate) is_complete: bool,
}

struct Response {
    status: StatusCode,
    /// The headers and the trailers.
    headers: HeaderMap,
    body: Vec<u8>,
}

/// With HTTP/2, all calls share one connection. With HTTP/1, each has its own.
pub(crate) struct Client {
    target: Target,
    address: SocketAddr,
    shared: Option<http2::Connection>,
}

/// A call in progress. Its response isn't read until you ask for it.
pub(crate) struct Exchange {
    target: Target,
    stream: Stream,
}

enum Stream {
    Http1(http1::Stream),
    Http2(http2::Stream),
}

impl Client {
    pub(crate) async fn connect(target: Target, address: SocketAddr) -> Self {
        let shared = match target.version {
            Version::Http10 | Version::Http11 => None,
            Version::Http2 => Some(http2::Connection::open(address).await),
        };
        Self { target, address, shared }
    }

    pub(crate) async fn call(&mut self, call: &Call) -> Outcome {
        self.start(call).await.finish().await
    }

    pub(crate) async fn start(&mut self, call: &Call) -> Exchange {
        self.send(Request::new(self.target.way, call)).await
    }

    pub(crate) async fn send(&mut self, request: Request) -> Exchange {
        let stream = match &mut self.shared {
            None => Stream::Http1(http1::send(self.address, self.target.version, request).await),
            Some(connection) => Stream::Http2(connection.send(request).await),
        };
        Exchange { target: self.target, stream }
    }

    /// Abandons calls, and returns once the server has noticed.
    pub(crate) async fn leave(&mut self, exchanges: impl IntoIterator<Item = Exchange>) {
        for exchange in exchanges {
            match exchange.stream {
                Stream::Http1(stream) => soon("the server disconnects", stream.close()).await,
                Stream::Http2(stream) => stream.reset(),
            }
        }
        if let Some(connection) = &mut self.shared {
            soon("the server answers a ping", connection.flush()).await;
        }
    }
}

impl Exchange {
    /// Reads a response that the server sends with or without the safeguard.
    pub(crate) async fn finish(self) -> Outcome {
        soon("the server responds", self.outcome()).await
    }

    /// Reads the response, however long that takes.
    pub(crate) async fn outcome(self) -> Outcome {
        let response = match self.stream {
            Stream::Http1(stream) => stream.response().await,
            Stream::Http2(stream) => stream.response().await,
        };
        response.map_or_else(Outcome::cut_off, |response| Outcome::new(self.target, &response))
    }

    /// Waits for the first bytes of an HTTP/1 response.
    pub(crate) async fn until_response_starts(&mut self) {
        let Stream::Http1(stream) = &mut self.stream else { panic!("expected HTTP/1") };
        soon("the response starts", stream.until_readable()).await;
    }
}
