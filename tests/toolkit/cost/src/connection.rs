//! The load generator: one HTTP/1.1 connection, with one request at a time.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpStream};
use std::time::Duration;

use crate::Outcome;

#[derive(Debug)]
pub struct Connection(BufReader<TcpStream>);

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Response {
    pub status: u16,
    pub content_type: String,
    pub body: String,
}

impl Connection {
    pub fn open(address: SocketAddr) -> Outcome<Self> {
        let stream = TcpStream::connect(address)?;
        stream.set_nodelay(true)?;
        stream.set_read_timeout(Some(Duration::from_mins(2)))?;
        Ok(Self(BufReader::new(stream)))
    }

    /// Sends a request and reads the response, which must have a `Content-Length`.
    pub fn send(&mut self, request: &[u8]) -> Outcome<Response> {
        self.write(request)?;
        self.read()
    }

    pub fn write(&mut self, request: &[u8]) -> Outcome {
        Ok(self.0.get_mut().write_all(request)?)
    }

    fn read(&mut self) -> Outcome<Response> {
        let status = self.line()?.split(' ').nth(1).ok_or("the response has no status")?.parse()?;
        let mut response = Response { status, ..Response::default() };
        let mut length = None;
        while let Some((name, value)) = self.line()?.split_once(':') {
            if name.eq_ignore_ascii_case("content-length") {
                length = Some(value.trim().parse()?);
            } else if name.eq_ignore_ascii_case("content-type") {
                value.trim().clone_into(&mut response.content_type);
            }
        }
        let length = length.ok_or("the response has no `Content-Length`")?;
        self.0.by_ref().take(length).read_to_string(&mut response.body)?;
        Ok(response)
    }

    /// Sends a request repeatedly. Fails unless each response has the status 200.
    pub fn repeat(&mut self, request: &[u8], times: u32) -> Outcome {
        for _ in 0..times {
            self.write(request)?;
            self.read_success()?;
        }
        Ok(())
    }

    /// Reads a response, and fails unless it has the status 200.
    pub fn read_success(&mut self) -> Outcome {
        let Response { status, body, .. } = self.read()?;
        if status != 200 {
            return Err(format!("the server responded with {status}: {body}").into());
        }
        Ok(())
    }

    fn line(&mut self) -> Outcome<String> {
        let mut line = String::new();
        if self.0.read_line(&mut line)? == 0 {
            return Err("the server closed the connection".into());
        }
        Ok(line)
    }
}
