//! Reasons why a plugin cannot start.

use std::io;

use counterpart_plugin_protocol::{InvalidCertificate, MAX_SOCKET_PATH, TlsError};

/// The message is printed for the person who started the program, or for the log of the host.
#[derive(Debug, thiserror::Error)]
pub(crate) enum StartError {
    #[error(
        "This program is a plugin: it isn't meant to be run directly.\n\
         Install it with `counterpart-plugins install PATH`, then use it through \
         `counterpart-plugins`."
    )]
    NoHost,
    #[error(
        "error: the socket path is longer than {MAX_SOCKET_PATH} bytes: `{0}`; set TMPDIR to a \
         shorter path"
    )]
    SocketPath(String),
    #[error("error: the host's certificate is invalid: {0}")]
    Certificate(#[from] InvalidCertificate),
    #[error("error: {0}")]
    Tls(#[from] TlsError),
    #[error("error: failed to start the plugin: {0}")]
    System(#[from] io::Error),
}
