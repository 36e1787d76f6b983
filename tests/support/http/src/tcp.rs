//! Servers and clients over TCP.
//!
//! Servers run on threads of their own: a test may pause its clock, and the servers go on.

use std::net::{SocketAddr, TcpListener};
use std::sync::LazyLock;

use counterpart::client::{Error, ReqwestTransport};
use counterpart::message::Response;
use counterpart::server::{Failure, Service};
use tokio::runtime::{Builder, Runtime};

static RUNTIME: LazyLock<Runtime> = LazyLock::new(|| {
    Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .expect("threads can be started")
});

/// Serves until the test process ends.
///
/// # Panics
///
/// If no port is free.
#[must_use]
pub fn serve(service: Service) -> SocketAddr {
    listen(|listener| async move {
        axum::serve(listener, axum::Router::from(service))
            .await
            .expect("the server runs until the process ends");
    })
}

/// A client transport without timers, so that it works while a test has paused its clock.
///
/// # Panics
///
/// If the client cannot be built.
#[must_use]
pub fn transport(server: SocketAddr) -> ReqwestTransport {
    // Loading the certificates of the system takes longer than most tests.
    let builder = reqwest::Client::builder().tls_certs_only([]).pool_idle_timeout(None);
    ReqwestTransport::with_builder(builder, format!("http://{server}"))
        .expect("the client can be built")
}

/// Turns the result of a generated client into the result of a handler.
///
/// # Panics
///
/// If the call failed with anything but a documented problem.
pub fn forward<R, E: Response + 'static>(outcome: Result<R, Error<E>>) -> Result<R, Failure<E>> {
    outcome.map_err(|error| Failure::Problem(error.into_problem().expect("a documented problem")))
}

/// Runs a task with a listener on a free port.
pub(crate) fn listen<F>(task: impl FnOnce(tokio::net::TcpListener) -> F) -> SocketAddr
where
    F: Future<Output = ()> + Send + 'static,
{
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let address = listener.local_addr().expect("the listener has an address");
    listener.set_nonblocking(true).expect("the listener can be non-blocking");
    let _guard = RUNTIME.enter();
    RUNTIME.spawn(task(
        tokio::net::TcpListener::from_std(listener).expect("the listener is non-blocking"),
    ));
    address
}
