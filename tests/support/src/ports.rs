//! Ports for programs that cannot listen on port 0.

use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
#[cfg(unix)]
use std::os::fd::OwnedFd as OwnedSocket;
#[cfg(windows)]
use std::os::windows::io::OwnedSocket;

/// A free address of the loopback interface, which Linux assigns to no other socket for a minute.
///
/// A connection in the state `TIME_WAIT` holds the port. A server that names the port can still
/// bind it if it sets `SO_REUSEADDR`, as Rust, Go and Node.js do.
///
/// # Panics
///
/// If no port is free.
#[must_use]
pub fn reserve_address() -> SocketAddr {
    reserve(TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free"))
}

fn reserve(listener: TcpListener) -> SocketAddr {
    let address = listener.local_addr().expect("the listener has an address");
    let _client = TcpStream::connect(address).expect("the listener is reachable");
    let (accepted, _) = listener.accept().expect("a connection is waiting");

    // The side that closes first enters `TIME_WAIT`.
    accepted.shutdown(Shutdown::Both).expect("the connection is open");

    // A program that another thread is starting holds copies of all descriptors for a moment. So
    // after a mere `drop`, the socket could go on listening, and be taken for the server. Only
    // streams have `shutdown`, which ends all copies; macOS refuses it for a listener.
    let _ = TcpStream::from(OwnedSocket::from(listener)).shutdown(Shutdown::Both);
    address
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    #[test]
    fn a_copy_of_the_listener_neither_accepts_connections_nor_blocks_the_server() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let _copy = listener.try_clone().unwrap();

        let address = reserve(listener);

        assert!(TcpStream::connect(address).is_err());
        TcpListener::bind(address).unwrap();
    }
}
