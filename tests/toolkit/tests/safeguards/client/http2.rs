//! An HTTP/2 connection and its streams.

use std::io;
use std::net::SocketAddr;

use bytes::Bytes;
use h2::client::{ResponseFuture, SendRequest};
use h2::{Ping, PingPong, Reason, SendStream};
use tokio::net::TcpStream;

use super::{Request, Response};

pub(super) struct Connection {
    requests: SendRequest<Bytes>,
    pings: PingPong,
}

pub(super) struct Stream {
    body: SendStream<Bytes>,
    response: ResponseFuture,
}

impl Connection {
    pub(super) async fn open(address: SocketAddr) -> Self {
        let socket = TcpStream::connect(address).await.unwrap();
        socket.set_nodelay(true).unwrap();
        let (requests, mut connection) = h2::client::handshake(socket).await.unwrap();
        let pings = connection.ping_pong().unwrap();
        tokio::spawn(connection);
        Self { requests, pings }
    }

    pub(super) async fn send(&mut self, request: Request) -> Stream {
        let uri = format!("http://api.example{}", request.path);
        let mut head = http::Request::builder().method(request.method).uri(uri).body(()).unwrap();
        *head.headers_mut() = request.headers;

        std::future::poll_fn(|context| self.requests.poll_ready(context)).await.unwrap();
        let mut chunks = request.body.into_iter();
        let is_over = request.is_complete && chunks.len() == 0;
        let (response, mut body) = self.requests.send_request(head, is_over).unwrap();
        while let Some(chunk) = chunks.next() {
            // h2 buffers whatever doesn't fit the window.
            body.send_data(chunk, request.is_complete && chunks.len() == 0).unwrap();
        }
        Stream { body, response }
    }

    /// Waits until the server has read all frames that are ready to send.
    pub(super) async fn flush(&mut self) {
        // The first ping can overtake them.
        for _ in 0..2 {
            self.pings.ping(Ping::opaque()).await.unwrap();
        }
    }
}

impl Stream {
    pub(super) fn reset(mut self) {
        self.body.send_reset(Reason::CANCEL);
    }

    pub(super) async fn response(self) -> io::Result<Response> {
        let (mut head, mut frames) = self.response.await.map_err(io::Error::other)?.into_parts();
        let mut body = Vec::new();
        while !frames.is_end_stream()
            && let Some(data) = frames.data().await
        {
            let data = data.map_err(io::Error::other)?;
            let _ = frames.flow_control().release_capacity(data.len());
            body.extend(data);
        }
        if !frames.is_end_stream() {
            head.headers
                .extend(frames.trailers().await.map_err(io::Error::other)?.unwrap_or_default());
        }
        Ok(Response { status: head.status, headers: head.headers, body })
    }
}
