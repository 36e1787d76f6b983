//! HTTP/1.1 messages that are sent exactly as a test writes them.

use std::io;
use std::net::SocketAddr;

use serde_json::Value;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// A request or a response.
#[derive(Debug, Clone, Default)]
pub struct HttpMessage {
    /// The request line or status line.
    pub line: String,
    /// Header fields in order. `Host`, `Connection` and `Content-Length` are added when the message
    /// is sent.
    pub headers: Vec<(String, String)>,
    /// The body.
    pub body: Vec<u8>,
}

impl HttpMessage {
    /// A request without header fields and body.
    #[must_use]
    pub fn request(method: &str, target: &str) -> Self {
        Self { line: format!("{method} {target} HTTP/1.1"), ..Self::default() }
    }

    /// A response without header fields and body.
    #[must_use]
    pub fn response(status: u16) -> Self {
        Self { line: format!("HTTP/1.1 {status} Status"), ..Self::default() }
    }

    /// Replaces all header fields of this name.
    #[must_use]
    pub fn with(mut self, name: &str, value: &str) -> Self {
        self = self.without(name);
        self.headers.push((name.to_owned(), value.to_owned()));
        self
    }

    /// Removes all header fields of this name.
    #[must_use]
    pub fn without(mut self, name: &str) -> Self {
        self.headers.retain(|(own, _)| !own.eq_ignore_ascii_case(name));
        self
    }

    /// Replaces the body.
    #[must_use]
    pub fn with_body(self, body: impl Into<Vec<u8>>) -> Self {
        Self { body: body.into(), ..self }
    }

    /// Replaces the body and its media type.
    #[must_use]
    pub fn with_json(self, media_type: &str, json: &Value) -> Self {
        self.with("Content-Type", media_type).with_body(json.to_string())
    }

    /// Replaces the target of a request.
    #[must_use]
    pub fn to(self, target: &str) -> Self {
        Self { line: format!("{} {target} HTTP/1.1", self.method()), ..self }
    }

    /// The method of a request.
    #[must_use]
    pub fn method(&self) -> &str {
        self.word(0)
    }

    /// The target of a request: path and query.
    #[must_use]
    pub fn target(&self) -> &str {
        self.word(1)
    }

    /// The path of a request.
    #[must_use]
    pub fn path(&self) -> &str {
        self.target().split('?').next().unwrap_or_default()
    }

    /// A query parameter of a request, still percent-encoded.
    #[must_use]
    pub fn query(&self, name: &str) -> Option<&str> {
        let (_, query) = self.target().split_once('?')?;
        query
            .split('&')
            .find_map(|pair| pair.split_once('=').filter(|(own, _)| *own == name))
            .map(|(_, value)| value)
    }

    /// The status of a response; 0 for a request.
    #[must_use]
    pub fn status(&self) -> u16 {
        self.word(1).parse().unwrap_or_default()
    }

    /// The property `code` of a problem; empty if there is none.
    #[must_use]
    pub fn code(&self) -> String {
        self.json()["code"].as_str().unwrap_or_default().to_owned()
    }

    /// The body as JSON; null if it is not JSON.
    #[must_use]
    pub fn json(&self) -> Value {
        serde_json::from_slice(&self.body).unwrap_or_default()
    }

    /// The first header field of this name.
    #[must_use]
    pub fn header(&self, name: &str) -> Option<&str> {
        self.headers
            .iter()
            .find(|(own, _)| own.eq_ignore_ascii_case(name))
            .map(|(_, value)| &**value)
    }

    fn word(&self, index: usize) -> &str {
        self.line.split(' ').nth(index).unwrap_or_default()
    }

    /// The bytes to send. The connection is closed after the message.
    fn bytes(&self) -> Vec<u8> {
        let mut head = format!("{}\r\nhost: localhost\r\nconnection: close\r\n", self.line);
        for (name, value) in &self.headers {
            head.push_str(&format!("{name}: {value}\r\n"));
        }
        let has_length = self.header("content-length").is_some();
        if !has_length && (!self.body.is_empty() || matches!(self.method(), "POST" | "PATCH")) {
            head.push_str(&format!("content-length: {}\r\n", self.body.len()));
        }
        head.push_str("\r\n");
        [head.into_bytes(), self.body.clone()].concat()
    }
}

/// Sends a request over a new connection and returns the response.
///
/// # Panics
///
/// If there is no response.
pub async fn exchange(server: SocketAddr, request: &HttpMessage) -> HttpMessage {
    let mut stream = TcpStream::connect(server).await.expect("the server listens");
    // A server that responds before it has read the whole request may have closed the connection.
    let _ = write(&mut stream, request).await;
    read(&mut stream)
        .await
        .unwrap_or_else(|error| panic!("no response to {}: {error}", request.line))
}

pub(crate) async fn write(stream: &mut TcpStream, message: &HttpMessage) -> io::Result<()> {
    stream.write_all(&message.bytes()).await
}

pub(crate) async fn read(stream: &mut TcpStream) -> io::Result<HttpMessage> {
    let mut bytes = Vec::new();
    let end = loop {
        if let Some(end) = bytes.windows(4).position(|window| window == b"\r\n\r\n") {
            break end;
        }
        if stream.read_buf(&mut bytes).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
    };
    let body = bytes.split_off(end + 4);
    let mut message = parse_head(&String::from_utf8_lossy(&bytes));
    message.body = body;
    let length = message
        .header("content-length")
        .and_then(|length| length.parse::<usize>().ok())
        .unwrap_or(0);
    assert_eq!(
        message.header("transfer-encoding"),
        None,
        "messages of the contracts have a `Content-Length`"
    );
    while message.body.len() < length {
        if stream.read_buf(&mut message.body).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
    }
    Ok(message)
}

fn parse_head(head: &str) -> HttpMessage {
    let mut lines = head.trim_end().split("\r\n");
    let line = lines.next().unwrap_or_default().to_owned();
    let fields = lines.filter_map(|line| line.split_once(": "));
    let headers = fields.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    HttpMessage { line, headers, body: Vec::new() }
}
