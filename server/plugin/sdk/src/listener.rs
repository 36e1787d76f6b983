//! The socket of a plugin, and the connections to it.

use std::fs::Permissions;
use std::io;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use counterpart_plugin_protocol::{Address, Certificate, Identity, MAX_SOCKET_PATH};
use futures_core::Stream;
use tokio::net::{UnixListener, UnixStream};
use tokio::sync::{mpsc, watch};
use tokio_rustls::TlsAcceptor;
use uuid::Uuid;

use crate::connection::{Connection, Count};
use crate::serve::Host;
use crate::start_error::StartError;

/// Time that a host has for its first connection. Hosts give up on a plugin after one minute too.
const FIRST_CONNECTION: Duration = Duration::from_mins(1);

/// Time without any connection after which the host is considered gone. It is also the time that
/// handlers have to clean up after their calls were cancelled.
const RECONNECTION: Duration = Duration::from_secs(10);

const TLS_HANDSHAKE: Duration = Duration::from_secs(10);

/// A Unix socket that only this user can connect to.
pub(crate) struct Listener {
    socket: UnixListener,
    file: SocketFile,
    tls: Option<TlsAcceptor>,
    open: watch::Sender<usize>,
}

/// Removes the socket from the file system when it is dropped.
struct SocketFile(PathBuf);

impl Drop for SocketFile {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

impl Listener {
    /// Also returns the plugin's certificate, if the host has sent its own.
    pub(crate) fn bind(host: &Host) -> Result<(Self, Option<Certificate>), StartError> {
        let (tls, certificate) = match &host.certificate {
            Some(host) => {
                let identity = Identity::generate()?;
                let config = identity.server_config(host)?;
                (Some(TlsAcceptor::from(Arc::new(config))), Some(identity.certificate().clone()))
            }
            None => (None, None),
        };
        // As long as the names of go-plugin, which hosts leave room for.
        let name = format!("plugin{:.10}", Uuid::new_v4().simple().to_string());
        let path = std::path::absolute(host.socket_folder.join(name))?;
        if path.as_os_str().len() > MAX_SOCKET_PATH {
            return Err(StartError::SocketPath(path.display().to_string()));
        }
        let socket = UnixListener::bind(&path)?;
        let file = SocketFile(path);
        std::fs::set_permissions(&file.0, Permissions::from_mode(0o600))?;
        Ok((Self { socket, file, tls, open: watch::Sender::new(0) }, certificate))
    }

    pub(crate) fn address(&self) -> Address {
        Address::Unix(self.file.0.clone())
    }

    /// Completes when there was no connection for a while.
    pub(crate) fn host_is_gone(&self) -> impl Future<Output = ()> + Send + use<> {
        unused(&self.open, FIRST_CONNECTION, RECONNECTION)
    }

    /// Accepts connections until the stream is dropped.
    pub(crate) fn accept(self) -> Connections {
        let (sender, accepted) = mpsc::channel(1);
        tokio::spawn(async move {
            let listening = async {
                loop {
                    match self.socket.accept().await {
                        Ok((stream, _)) => {
                            let connecting = connect(
                                stream,
                                self.tls.clone(),
                                Count::new(&self.open),
                                sender.clone(),
                            );
                            drop(tokio::spawn(connecting));
                        }
                        // The process has too many open files.
                        Err(_) => tokio::time::sleep(Duration::from_millis(50)).await,
                    }
                }
            };
            tokio::select! {
                () = listening => {}
                () = sender.closed() => {}
            }
        });
        Connections { accepted, _file: self.file }
    }
}

/// Completes when no connection was open for `later`, or for `first` if there never was one.
fn unused(
    open: &watch::Sender<usize>,
    first: Duration,
    later: Duration,
) -> impl Future<Output = ()> + Send + use<> {
    let sender = open.clone();
    let mut open = open.subscribe();
    async move {
        // Without a sender, `changed` would not wait.
        let _sender = sender;
        let mut patience = first;
        // Any change counts, because a short connection can be over before its count is seen.
        while tokio::time::timeout(patience, open.changed()).await.is_ok() {
            let _ = open.wait_for(|count| *count == 0).await;
            patience = later;
        }
    }
}

async fn connect(
    stream: UnixStream,
    tls: Option<TlsAcceptor>,
    count: Count,
    sender: mpsc::Sender<Connection>,
) {
    let connection = match tls {
        None => Connection::new(stream, count),
        Some(tls) => match tokio::time::timeout(TLS_HANDSHAKE, tls.accept(stream)).await {
            Ok(Ok(stream)) => Connection::new(stream, count),
            Ok(Err(error)) => return tracing::warn!(%error, "a connection was rejected"),
            Err(_) => {
                return tracing::warn!(
                    "a connection was closed, because it did not start TLS in time"
                );
            }
        },
    };
    // An error means that the plugin ends.
    let _ = sender.send(connection).await;
}

/// Accepted connections, in the form that tonic needs.
pub(crate) struct Connections {
    accepted: mpsc::Receiver<Connection>,
    _file: SocketFile,
}

impl Stream for Connections {
    type Item = io::Result<Connection>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        self.accepted.poll_recv(context).map(|connection| connection.map(Ok))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_connection_counts_even_if_it_was_never_seen_open() {
        let open = watch::Sender::new(0);
        let unused = unused(&open, Duration::from_hours(1), Duration::ZERO);
        drop(Count::new(&open));
        assert!(tokio::time::timeout(Duration::from_mins(2), unused).await.is_ok());
    }
}
