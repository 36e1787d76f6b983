//! The reasons why a provider cannot be installed, started or used.

use std::fmt;
use std::io;
use std::path::PathBuf;
use std::process::ExitStatus;
use std::time::Duration;

use counterpart_plugin_protocol::{InvalidHandshake, PROTOCOL_VERSION};
use itertools::Itertools;

use crate::lock_file::{Digest, Signer};

const INSTALL_LOCKED: &str = "to install the locked release, run `counterpart-plugins install`";

/// A provider cannot be installed, started or used.
///
/// The message names the provider, what it offered, what is required, and a command that helps.
/// Text that comes from the provider is safe to print.
#[derive(Debug)]
pub struct ProviderError {
    /// The ID of the provider or, during an installation, the path of its executable.
    pub provider: Option<String>,
    pub reason: Reason,
    /// The last lines that the provider has written, at most five.
    pub log: Vec<String>,
}

#[derive(Debug, thiserror::Error)]
pub enum Reason {
    #[error("lock file `{path}`: {problem}")]
    LockFile { path: PathBuf, problem: String },
    #[error("trust root `{path}`: {problem}")]
    TrustRoot { path: PathBuf, problem: String },
    /// The ID cannot be the ID of a provider.
    #[error("{0}")]
    InvalidId(&'static str),
    #[error(
        "it is not installed (no entry in `{lock_file}`); you need a release that supports version \
         {PROTOCOL_VERSION}.x of the provider protocol"
    )]
    NotInstalled { lock_file: PathBuf },
    /// The lock file has digests for other platforms only.
    #[error("it is installed for {}, but this platform is {required}", .offered.join(", "))]
    WrongPlatform { offered: Vec<String>, required: String },
    /// A file cannot be read or written, or others can change it.
    #[error("`{path}` cannot be used: {problem}")]
    File { path: PathBuf, problem: String },
    #[error("the executable's SHA-256 digest is {offered}, but the lock file requires {required}")]
    WrongDigest { offered: Digest, required: Digest },
    /// The bundle does not prove that the required signer has signed the executable.
    #[error("`{bundle}` is not a valid signature by {required}: {problem}")]
    Untrusted { bundle: PathBuf, required: Signer, problem: String },
    /// The verification did not end.
    #[error("the verification was interrupted: {0}")]
    Interrupted(String),
    /// The operating system cannot start the executable.
    #[error("failed to start the executable: {0}")]
    NotStarted(io::Error),
    #[error("{0}")]
    Handshake(InvalidHandshake),
    /// The provider chose a version of the plugin interface that it was not offered.
    #[error("it uses version {offered} of the plugin interface, but {required} is required")]
    WrongInterface { offered: u32, required: u32 },
    /// The provider does not encrypt its connection.
    #[error("it offers an unencrypted connection, but TLS is required")]
    NoCertificate,
    /// One side has rejected the certificate of the other.
    #[error("the TLS handshake failed: {0}")]
    Tls(String),
    /// The provider cannot be reached at the address that it has printed, or it closed the
    /// connection.
    #[error("the connection failed: {0}")]
    Connection(String),
    /// The provider reports that it does not serve requests.
    #[error("it is not ready: {0}")]
    Unhealthy(String),
    /// The response to `Describe` is an error.
    #[error("it failed to describe itself: {0}")]
    NotDescribed(String),
    #[error("it uses version {offered} of the provider protocol, but {required}.x is required")]
    WrongProtocol { offered: String, required: u32 },
    /// The provider lacks an operation or has another major version of it.
    #[error("{}", describe_wrong_operation(.operation, *.offered, *.required))]
    WrongOperation { operation: &'static str, offered: Option<u32>, required: u32 },
    /// The provider describes itself as another one than the lock file names.
    #[error("it identifies itself as {offered}, but the lock file requires {required}")]
    WrongRelease { offered: String, required: String },
    /// A step of the start took too long.
    #[error("it did not {step} within {limit:?}")]
    TimedOut { step: &'static str, limit: Duration },
    /// The process ended during an operation or, without one, during the start.
    #[error("its process exited during {}: {status}", .operation.unwrap_or("startup"))]
    Ended { operation: Option<&'static str>, status: ExitStatus },
}

impl Reason {
    fn advice(&self) -> Option<&'static str> {
        match self {
            // The advice for a file depends on what it is, so it is part of the problem.
            Self::File { .. }
            | Self::Untrusted { .. }
            | Self::LockFile { .. }
            | Self::TrustRoot { .. }
            | Self::InvalidId(_)
            | Self::Interrupted(_)
            | Self::Ended { operation: Some(_), .. }
            | Self::TimedOut { .. } => None,
            Self::NotInstalled { .. } => {
                Some("to install it, run `counterpart-plugins install PATH`")
            }
            Self::WrongPlatform { .. } => {
                Some("to add this platform, run `counterpart-plugins install PATH --update`")
            }
            Self::WrongDigest { .. } => Some(INSTALL_LOCKED),
            _ => {
                Some("to install another release, run `counterpart-plugins install PATH --update`")
            }
        }
    }

    pub(crate) fn file(path: impl Into<PathBuf>, problem: impl fmt::Display) -> Self {
        Self::File { path: path.into(), problem: problem.to_string() }
    }

    /// Adds the advice for a problem with the installed files of a provider.
    pub(crate) fn of_installed_files(mut self) -> Self {
        if let Self::File { problem, .. } | Self::Untrusted { problem, .. } = &mut self {
            problem.push_str(&format!("; {INSTALL_LOCKED}"));
        }
        self
    }

    pub(crate) fn about(self, provider: impl fmt::Display) -> ProviderError {
        ProviderError { provider: Some(provider.to_string()), reason: self, log: Vec::new() }
    }
}

impl fmt::Display for ProviderError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(provider) = &self.provider {
            write!(f, "provider `{provider}`: ")?;
        }
        self.reason.fmt(f)?;
        if let Some(advice) = self.reason.advice() {
            write!(f, "; {advice}")?;
        }
        if !self.log.is_empty() {
            write!(f, "; last lines of its log:\n  {}", self.log.join("\n  "))?;
        }
        Ok(())
    }
}

impl std::error::Error for ProviderError {}

impl From<Reason> for ProviderError {
    fn from(reason: Reason) -> Self {
        Self { provider: None, reason, log: Vec::new() }
    }
}

/// The message of an error and those of its causes, in one line.
pub(crate) fn with_causes(error: &dyn std::error::Error) -> String {
    let causes = std::iter::successors(Some(error), |&error| error.source());
    causes.map(ToString::to_string).join(": ")
}

fn describe_wrong_operation(operation: &str, offered: Option<u32>, required: u32) -> String {
    match offered {
        None => format!(
            "it doesn't support the `{operation}` operation, which is required in version \
             {required}.x"
        ),
        Some(offered) => format!(
            "it supports version {offered}.x of the `{operation}` operation, but {required}.x is \
             required"
        ),
    }
}
