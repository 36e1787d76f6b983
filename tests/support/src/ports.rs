//! Ports for programs that cannot listen on port 0.

use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};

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
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a port is free");
    let address = listener.local_addr().expect("the listener has an address");
    let _client = TcpStream::connect(address).expect("the listener is reachable");
    // The side that closes first enters `TIME_WAIT`.
    drop(listener.accept().expect("a connection is waiting"));
    address
}
