//! Flags, and the environment variables with the same meaning. The doc comments are the texts of
//! `--help`.

use counterpart_identity::flags::{Audience, RuleFlags, TokenFlags};
use counterpart_process::settings::{ConnectionFlags, ShutdownFlag};

#[derive(Debug, Clone)]
pub(crate) struct ProviderBundles;

impl Audience for ProviderBundles {
    const NAME: &'static str = "provider-bundles";
}

/// For commands that only need the database.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct DatabaseFlag {
    /// Database URL, as `sqlite://path` or `postgres://user:password@host/name`. `serve` and
    /// `migrate` create the file or tables if needed [required]
    #[arg(long, env = "COUNTERPART_DATABASE_URL", value_name = "URL", hide_env_values = true)]
    pub(super) database_url: Option<String>,
}

/// All settings of `serve`.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ServeFlags {
    /// Address and port to listen on; port 0 selects a free port [default: 127.0.0.1:8080]
    #[arg(long, env = "COUNTERPART_LISTEN", value_name = "ADDRESS")]
    pub(super) listen: Option<String>,
    #[command(flatten)]
    pub(super) connection: ConnectionFlags,
    #[command(flatten)]
    pub(super) shutdown: ShutdownFlag,
    #[command(flatten)]
    pub(super) database: DatabaseFlag,
    /// Maximum number of PostgreSQL connections for this server [default: 16]
    ///
    /// If a request times out while PostgreSQL is still running its statement, the session stays in
    /// use until the statement finishes. This means that one server's requests never open more
    /// sessions than this, even if the database is slow. Each server uses one additional session
    /// for its database lock.
    #[arg(long, env = "COUNTERPART_DATABASE_CONNECTIONS", value_name = "NUMBER")]
    pub(super) database_connections: Option<String>,
    #[command(flatten)]
    pub(super) spicedb: SpiceDbFlags,
    #[command(flatten)]
    pub(super) token: TokenFlags<ProviderBundles>,
    #[command(flatten)]
    pub(super) rules: RuleFlags,
    /// Accept a token that has no `aud` claim if its `client_id` claim equals `--jwt-audience`.
    /// Amazon Cognito's access tokens need this
    #[arg(long, env = "COUNTERPART_JWT_CLIENT_ID_AS_AUDIENCE")]
    pub(super) jwt_client_id_as_audience: bool,
    /// JSON Web Key Set file with the public keys for verifying tokens. Each key needs a `kid`.
    /// Reloaded when it changes. If neither this file nor a secret is set and the issuer is a URL,
    /// keys are fetched through OpenID Connect Discovery. Set SSL_CERT_FILE if the issuer uses a
    /// private CA
    #[arg(long, env = "COUNTERPART_JWKS_FILE", value_name = "FILE")]
    pub(super) jwks_file: Option<String>,
    /// File of encryption keys for pagination cursors, one `id:base64url(32 bytes)` per line. The
    /// first key encrypts, and any key can decrypt [default: the database path plus `.cursor-keys`,
    /// created if missing; with PostgreSQL, keys are stored in the database]
    ///
    /// To rotate keys, add a new key at the top of the file and restart. The other keys can still
    /// decrypt old cursors.
    #[arg(long, env = "COUNTERPART_CURSOR_KEYS_FILE", value_name = "FILE")]
    pub(super) cursor_keys_file: Option<String>,
    /// Relationships file (SpiceDB YAML); loaded at startup and on SIGHUP
    ///
    /// A line that has left the file since the last load is withdrawn. An empty or invalid file
    /// changes nothing, and an invalid one keeps the server from starting.
    #[arg(long, env = "COUNTERPART_RELATIONSHIPS_FILE", value_name = "FILE")]
    pub(super) relationships_file: Option<String>,
    /// How often to poll an empty outbox, such as `200ms` or `1s` [default: 200ms]
    #[arg(long, env = "COUNTERPART_OUTBOX_INTERVAL", value_name = "DURATION")]
    pub(super) outbox_interval: Option<String>,
    /// Whether the API is available; with `off`, every operation responds with 501 [default: on]
    #[arg(long, env = "COUNTERPART_PROVIDER_BUNDLES", value_name = "on|off")]
    pub(super) provider_bundles: Option<String>,
    /// Prefix for each problem's `type`, such as your documentation URL. The error code is
    /// appended, with `_` replaced by `-` [default: `https://errors.example.com/`]
    ///
    /// This also applies to `/openapi.json`. Generated clients only read `code`, so they aren't
    /// affected. Before changing it, notify any callers that compare `type` or validate responses
    /// against the contract file.
    #[arg(long, env = "COUNTERPART_PROBLEM_TYPE_BASE", value_name = "URL")]
    pub(super) problem_type_base: Option<String>,
    /// Log format on stderr: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", value_name = "FORMAT")]
    pub(super) log: Option<String>,
}

#[derive(Debug, Clone, clap::Args)]
pub(crate) struct SpiceDbFlags {
    /// gRPC address of the SpiceDB server to use for authorization, such as
    /// `https://spicedb:50051`. Required for multiple replicas [default: the embedded checker]
    #[arg(
        id = "spicedb_url",
        long = "spicedb-url",
        env = "COUNTERPART_SPICEDB_URL",
        value_name = "URL",
        hide_env_values = true
    )]
    pub(super) url: Option<String>,
    /// File containing the SpiceDB preshared key
    ///
    /// The key is read at startup.
    #[arg(
        id = "spicedb_token_file",
        long = "spicedb-token-file",
        env = "COUNTERPART_SPICEDB_TOKEN_FILE",
        value_name = "FILE"
    )]
    pub(super) token_file: Option<String>,
    /// PEM file with the CA certificate for verifying SpiceDB [default: the system's certificates]
    #[arg(
        id = "spicedb_ca_file",
        long = "spicedb-ca-file",
        env = "COUNTERPART_SPICEDB_CA_FILE",
        value_name = "FILE"
    )]
    pub(super) ca_file: Option<String>,
    /// Timeout for a SpiceDB check, after which it fails with `authz_unavailable` [default: 5s]
    #[arg(
        id = "spicedb_timeout",
        long = "spicedb-timeout",
        env = "COUNTERPART_SPICEDB_TIMEOUT",
        value_name = "DURATION"
    )]
    pub(super) timeout: Option<String>,
}
