//! A server that passes requests on to the provisioner, and records those to `/apply`.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;

use serde_json::Value;

/// Its address stays the same while the provisioner restarts on other ports.
#[derive(Debug, Clone)]
pub struct Relay {
    address: SocketAddr,
    state: Arc<Mutex<State>>,
}

#[derive(Debug, Default)]
struct State {
    target: Option<SocketAddr>,
    applied: Vec<Vec<u8>>,
}

impl Relay {
    /// Starts the relay. It ends with the process.
    pub fn start() -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
        let address = listener.local_addr().expect("the listener has an address");
        let relay = Self { address, state: Arc::default() };
        let accepting = relay.clone();
        thread::spawn(move || {
            for client in listener.incoming().flatten() {
                let relay = accepting.clone();
                thread::spawn(move || relay.pass_connection(&client));
            }
        });
        relay
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Passes new connections to this address; without one, they are closed.
    pub fn connect_to(&self, target: Option<SocketAddr>) {
        self.state().target = target;
    }

    /// The number of change sets that [`take_applied`](Self::take_applied) would return.
    pub fn count_applied(&self) -> usize {
        self.state().applied.len()
    }

    /// The change sets that were sent to `/apply` since the last call.
    pub fn take_applied(&self) -> Vec<Value> {
        self.state()
            .applied
            .drain(..)
            .map(|body| serde_json::from_slice(&body).expect("the body is JSON"))
            .collect()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Either side can be killed, which ends the connection for the other.
    fn pass_connection(&self, client: &TcpStream) {
        let target = self.state().target;
        let Some(Ok(server)) = target.map(TcpStream::connect) else { return };
        thread::scope(|scope| {
            scope.spawn(|| {
                let _ = io::copy(&mut &server, &mut &*client);
                let _ = client.shutdown(Shutdown::Both);
            });
            let mut requests = BufReader::new(client);
            while self.pass_request(&mut requests, &server).is_ok() {}
            let _ = server.shutdown(Shutdown::Both);
        });
    }

    fn pass_request(
        &self,
        client: &mut BufReader<&TcpStream>,
        mut server: &TcpStream,
    ) -> io::Result<()> {
        let mut head = String::new();
        while !head.ends_with("\r\n\r\n") {
            if client.read_line(&mut head)? == 0 {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
        let length =
            head.lines().find_map(|line| line.strip_prefix("content-length: ")?.parse().ok());
        let mut body = vec![0; length.unwrap_or(0)];
        client.read_exact(&mut body)?;
        if head.starts_with("POST /apply ") {
            self.state().applied.push(body.clone());
        }
        server.write_all(&[head.as_bytes(), &body].concat())
    }
}
