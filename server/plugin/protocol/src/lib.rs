//! The wire protocol of HashiCorp's [go-plugin], for hosts and plugins in Rust.
//!
//! A host starts a plugin as a process of its own and passes [variables](environment). The plugin
//! listens on a socket and prints one line with its address, the [`Handshake`]. From then on both
//! talk gRPC over this socket, encrypted if the host has sent its [`Certificate`]. The plugin
//! writes its log to standard error, as one [`LogEntry`] per line.
//!
//! This crate has the parts that both sides need. Plugins are written with
//! `counterpart-plugin-sdk`.
//!
//! ```
//! use counterpart_plugin_protocol::{Address, Handshake};
//!
//! let handshake = Handshake::parse("1|1|unix|/tmp/plugin42|grpc|")?;
//! assert_eq!(handshake.protocol_version, 1);
//! assert_eq!(handshake.address, Address::Unix("/tmp/plugin42".into()));
//! # Ok::<(), counterpart_plugin_protocol::InvalidHandshake>(())
//! ```
//!
//! [go-plugin]: https://github.com/hashicorp/go-plugin

#![warn(missing_docs)]

pub mod environment;
pub mod extensions;
mod generated;
mod handshake;
#[doc(hidden)]
pub mod internal;
mod log_entry;
pub mod preview;
mod tls;
mod transcode;

/// Services of go-plugin itself: generated messages, clients and servers of the package `plugin`.
pub use generated::go_plugin;
/// Health checks: generated messages, client and server of `grpc.health.v1`.
pub use generated::health;
pub use handshake::{Address, Handshake, InvalidHandshake, MAX_HANDSHAKE_LENGTH, MAX_SOCKET_PATH};
pub use log_entry::{LogEntry, LogLevel};
pub use tls::{Certificate, Identity, InvalidCertificate, TlsError};
pub use transcode::transcode;

/// The name under which plugins report their health.
pub const HEALTH_SERVICE: &str = "plugin";

/// Size of the headers of a response that hosts accept, in bytes, which is also the default of
/// grpc-go. Errors are sent in headers.
pub const MAX_ERROR_SIZE: u32 = 16 << 20;

/// Version of the plugin interface, which hosts offer in [`environment::PROTOCOL_VERSIONS`] and
/// plugins choose in the handshake. It equals the major version of the provider contract.
pub const PROTOCOL_VERSION: u32 = 1;

/// The capability of a provider whose `Teardown` cannot delete resources, because only its state
/// tells where they are. Hosts refuse to skip `Destroy` while a preview finds any.
pub const TEARDOWN_NEEDS_DESTROY: &str = "teardown.needs-destroy";
