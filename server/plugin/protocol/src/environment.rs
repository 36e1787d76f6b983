//! Environment variables that a host sets for a plugin.

/// The variable that tells a plugin that a host has started it, not a person. It protects nothing.
pub const COOKIE_NAME: &str = "COUNTERPART_PROVIDER_PLUGIN";

/// The value of [`COOKIE_NAME`].
pub const COOKIE_VALUE: &str = "5b1f6f0e-4b7c-4f0a-9a53-0c6f3f2f8f6d";

/// Versions of the plugin interface that the host supports, such as `1,2`.
pub const PROTOCOL_VERSIONS: &str = "PLUGIN_PROTOCOL_VERSIONS";

/// The host's certificate in PEM. If it is set, connections use mutual TLS.
pub const CLIENT_CERTIFICATE: &str = "PLUGIN_CLIENT_CERT";

/// The folder for the plugin's socket. Plugins use the folder for temporary files by default.
pub const SOCKET_FOLDER: &str = "PLUGIN_UNIX_SOCKET_DIR";

/// Lowest port for plugins that listen on TCP.
pub const MIN_PORT: &str = "PLUGIN_MIN_PORT";

/// Highest port for plugins that listen on TCP.
pub const MAX_PORT: &str = "PLUGIN_MAX_PORT";

/// If it is set, the plugin has to report in a seventh field of the handshake whether it can send
/// several logical connections over one socket.
pub const MULTIPLEX: &str = "PLUGIN_MULTIPLEX_GRPC";
