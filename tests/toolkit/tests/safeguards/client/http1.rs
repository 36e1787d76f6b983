//! One HTTP/1 request on a connection of its own.

use std::io;
use std::net::SocketAddr;

use http::{HeaderMap, HeaderName, StatusCode};
use tokio::io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader};
use tokio::net::TcpStream;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::task::JoinHandle;

use super::{Request, Response};
use crate::way::Version;

pub(super) struct Stream {
    reader: BufReader<OwnedReadHalf>,
    /// The task returns its half, because dropping that would tell the server that we've left.
    writing: JoinHandle<OwnedWriteHalf>,
}

pub(super) async fn send(address: SocketAddr, version: Version, request: Request) -> Stream {
    let (reader, mut writer) = TcpStream::connect(address).await.unwrap().into_split();
    let bytes = serialize(version, &request);
    let writing = tokio::spawn(async move {
        // The server may respond and disconnect before it has read everything.
        let _ = writer.write_all(&bytes).await;
        writer
    });
    Stream { reader: BufReader::new(reader), writing }
}

fn serialize(version: Version, request: &Request) -> Vec<u8> {
    let version = if version == Version::Http10 { "1.0" } else { "1.1" };
    let mut head = format!("{} {} HTTP/{version}\r\n", request.method, request.path);
    head += "host: api.example\r\n";
    for (name, value) in &request.headers {
        head += &format!("{name}: {}\r\n", value.to_str().unwrap());
    }

    if request.is_complete && request.body.len() <= 1 {
        let body = request.body.concat();
        head += &format!("content-length: {}\r\n\r\n", body.len());
        return [head.into_bytes(), body].concat();
    }

    let mut bytes = (head + "transfer-encoding: chunked\r\n\r\n").into_bytes();
    for chunk in &request.body {
        bytes.extend([format!("{:x}\r\n", chunk.len()).as_bytes(), chunk, b"\r\n"].concat());
    }
    if request.is_complete {
        bytes.extend(b"0\r\n\r\n");
    }
    bytes
}

impl Stream {
    /// Closes our side, and waits for the server to close its own.
    pub(super) async fn close(mut self) {
        self.writing.abort();
        drop(self.writing.await);
        // A reset is as good as an orderly end.
        let _ = self.reader.read_to_end(&mut Vec::new()).await;
    }

    pub(super) async fn until_readable(&mut self) {
        self.reader.fill_buf().await.unwrap();
    }

    pub(super) async fn response(mut self) -> io::Result<Response> {
        let status_line = self.line().await?;
        let status: StatusCode = status_line.split(' ').nth(1).unwrap().parse().unwrap();
        let mut headers = HeaderMap::new();
        self.read_headers(&mut headers).await?;

        let mut body = Vec::new();
        if let Some(length) = headers.get("content-length") {
            body = self.bytes(length.to_str().unwrap().parse().unwrap()).await?;
        } else if headers.contains_key("transfer-encoding") {
            while let length @ 1.. = usize::from_str_radix(&self.line().await?, 16).unwrap() {
                body.extend(self.bytes(length).await?);
                self.line().await?;
            }
            self.read_headers(&mut headers).await?;
        } else if status != StatusCode::NO_CONTENT {
            self.reader.read_to_end(&mut body).await?;
        }
        Ok(Response { status, headers, body })
    }

    async fn read_headers(&mut self, headers: &mut HeaderMap) -> io::Result<()> {
        while let Some((name, value)) = self.line().await?.split_once(':') {
            headers.append(name.parse::<HeaderName>().unwrap(), value.trim().parse().unwrap());
        }
        Ok(())
    }

    async fn line(&mut self) -> io::Result<String> {
        let mut line = String::new();
        self.reader.read_line(&mut line).await?;
        let complete = line.strip_suffix("\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
        Ok(complete.to_owned())
    }

    async fn bytes(&mut self, length: usize) -> io::Result<Vec<u8>> {
        let mut bytes = vec![0; length];
        self.reader.read_exact(&mut bytes).await?;
        Ok(bytes)
    }
}
