//! Reasons why a plugin cannot start.

use std::fmt;
use std::io;

use counterpart_plugin_protocol::{InvalidCertificate, MAX_SOCKET_PATH, TlsError};

/// The message is printed for the person who started the program, or for the log of the host.
#[derive(Debug)]
pub(crate) enum StartError {
    NoHost,
    SocketPath(String),
    Certificate(InvalidCertificate),
    Tls(TlsError),
    System(io::Error),
}

impl fmt::Display for StartError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoHost => f.write_str(
                "This program is a plugin: it isn't meant to be run directly.\n\
                 Install it with `counterpart-plugins install PATH`, then use it through \
                 `counterpart-plugins`.",
            ),
            Self::SocketPath(path) => write!(
                f,
                "error: the socket path is longer than {MAX_SOCKET_PATH} bytes: `{path}`; set \
                 TMPDIR to a shorter path"
            ),
            Self::Certificate(error) => {
                write!(f, "error: the host's certificate is invalid: {error}")
            }
            Self::Tls(error) => write!(f, "error: {error}"),
            Self::System(error) => write!(f, "error: failed to start the plugin: {error}"),
        }
    }
}

impl std::error::Error for StartError {}

impl From<InvalidCertificate> for StartError {
    fn from(error: InvalidCertificate) -> Self {
        Self::Certificate(error)
    }
}

impl From<TlsError> for StartError {
    fn from(error: TlsError) -> Self {
        Self::Tls(error)
    }
}

impl From<io::Error> for StartError {
    fn from(error: io::Error) -> Self {
        Self::System(error)
    }
}
