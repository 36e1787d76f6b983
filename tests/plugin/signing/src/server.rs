//! A server for releases on a loopback address.

use std::collections::{BTreeMap, VecDeque};
use std::io::{self, BufRead, BufReader, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;

/// Responds with what was published, and with 404 otherwise. It ends with the process.
#[derive(Debug, Clone)]
pub struct Server {
    address: SocketAddr,
    state: Arc<Mutex<State>>,
}

#[derive(Debug, Default)]
struct State {
    responses: BTreeMap<String, Arc<[u8]>>,
    /// Responses for the next requests, whatever their targets are.
    failures: VecDeque<Arc<[u8]>>,
    requests: Vec<String>,
    /// The target and a header line, for each header of each request.
    headers: Vec<(String, String)>,
}

impl Server {
    /// Listens on a free port.
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let server = Self {
            address: listener.local_addr().expect("the port is bound"),
            state: Arc::default(),
        };
        let serving = server.clone();
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let serving = serving.clone();
                thread::spawn(move || serving.respond(&stream));
            }
        });
        server
    }

    /// The URL of a path, which has no leading slash.
    pub fn url(&self, path: &str) -> String {
        format!("http://{}/{path}", self.address)
    }

    /// Publishes a file, and returns its URL.
    pub fn publish(&self, path: &str, content: impl AsRef<[u8]>) -> String {
        let content = content.as_ref();
        self.script(path, &format!("200 OK\r\ncontent-length: {}", content.len()), content)
    }

    /// Sets the status with further headers, and the body. With an empty status, the server never
    /// responds.
    pub fn script(&self, path: &str, head: &str, body: &[u8]) -> String {
        let response =
            [format!("HTTP/1.1 {head}\r\nconnection: close\r\n\r\n").as_bytes(), body].concat();
        self.state().responses.insert(
            format!("/{path}"),
            if head.is_empty() { Arc::from([]) } else { response.into() },
        );
        self.url(path)
    }

    /// Responds to one further request with this status and these headers, and without a body.
    pub fn fail_once(&self, head: &str) {
        self.state()
            .failures
            .push_back(format!("HTTP/1.1 {head}\r\nconnection: close\r\n\r\n").into_bytes().into());
    }

    /// `TARGET VALUE` for each request so far that had the header with this lowercase name.
    pub fn headers(&self, name: &str) -> Vec<String> {
        let state = self.state();
        let prefix = format!("{name}:");
        let found = |(target, line): &(String, String)| {
            Some(format!("{target}{}", line.strip_prefix(&prefix)?))
        };
        state.headers.iter().filter_map(found).collect()
    }

    /// The targets of the requests since the last call.
    pub fn requests(&self) -> Vec<String> {
        std::mem::take(&mut self.state().requests)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn respond(&self, mut stream: &TcpStream) -> io::Result<()> {
        let head: Vec<String> = BufReader::new(stream)
            .lines()
            .map_while(Result::ok)
            .take_while(|line| !line.is_empty())
            .collect();
        let target = head.first().and_then(|line| line.split(' ').nth(1)).unwrap_or_default();
        self.state().requests.push(target.to_owned());
        self.state()
            .headers
            .extend(head.iter().skip(1).map(|line| (target.to_owned(), line.clone())));
        let failure = self.state().failures.pop_front();
        let response = failure.or_else(|| self.state().responses.get(target).cloned());
        match response.as_deref() {
            None => stream.write_all(
                b"HTTP/1.1 404 Not Found\r\nconnection: close\r\ncontent-length: 0\r\n\r\n",
            ),
            Some([]) => io::copy(&mut stream, &mut io::sink()).map(drop),
            Some(response) => stream.write_all(response),
        }
    }
}
