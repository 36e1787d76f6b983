//! Flags, and the environment variables with the same meaning. The doc comments are the texts of
//! `--help`.

use counterpart_identity::flags::{Audience, RuleFlags, TokenFlags};
use counterpart_process::settings::ConnectionFlags;

#[derive(Debug, Clone)]
pub(crate) struct ProviderBundles;

impl Audience for ProviderBundles {
    const NAME: &'static str = "provider-bundles";
}

/// For commands that only need the database.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct DatabaseFlag {
    /// Database, as `sqlite://path` or `postgres://user:password@host/name`; `serve` and `migrate`
    /// create the file or the tables if they are missing [required]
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
    pub(super) database: DatabaseFlag,
    /// Maximum number of connections of this server to PostgreSQL [default: 16]
    ///
    /// If a request times out while PostgreSQL is still running its statement, that session stays
    /// in use until the statement ends. So a slow database never gets more than this number of
    /// sessions for requests from one server. Each server has one further session for its lock on
    /// the database.
    #[arg(long, env = "COUNTERPART_DATABASE_CONNECTIONS", value_name = "NUMBER")]
    pub(super) database_connections: Option<String>,
    #[command(flatten)]
    pub(super) spicedb: SpiceDbFlags,
    #[command(flatten)]
    pub(super) token: TokenFlags<ProviderBundles>,
    #[command(flatten)]
    pub(super) rules: RuleFlags,
    /// File with the public keys that verify tokens: a JSON Web Key Set whose keys each have a
    /// `kid`. Reloaded when it changes. Without this file and a secret, the keys of an issuer that
    /// is a URL are found by OpenID Connect Discovery; the variable SSL_CERT_FILE can name its
    /// private authority
    #[arg(long, env = "COUNTERPART_JWKS_FILE", value_name = "FILE")]
    pub(super) jwks_file: Option<String>,
    /// File with the keys that encrypt pagination cursors, one `id:base64url(32 bytes)` per line;
    /// the first key encrypts, all of them decrypt [default: the database file with `.cursor-keys`
    /// appended, created if it is missing; keys in the database on PostgreSQL]
    ///
    /// To rotate the cursor keys, add a first line to their file and restart; the other keys still
    /// decrypt old cursors.
    #[arg(long, env = "COUNTERPART_CURSOR_KEYS_FILE", value_name = "FILE")]
    pub(super) cursor_keys_file: Option<String>,
    /// Relationships file (SpiceDB YAML); loaded at startup and on SIGHUP
    ///
    /// If a line names a bundle or a Cloud by its slug, or names another platform, the server logs
    /// the line, and adds the other lines.
    #[arg(long, env = "COUNTERPART_RELATIONSHIPS_FILE", value_name = "FILE")]
    pub(super) relationships_file: Option<String>,
    /// Pause between polls of an empty outbox, such as `200ms` or `1s` [default: 200ms]
    #[arg(long, env = "COUNTERPART_OUTBOX_INTERVAL", value_name = "DURATION")]
    pub(super) outbox_interval: Option<String>,
    /// Whether the API is available; with `off`, every operation responds with 501 [default: on]
    #[arg(long, env = "COUNTERPART_PROVIDER_BUNDLES", value_name = "on|off")]
    pub(super) provider_bundles: Option<String>,
    /// Beginning of the `type` of each problem, to which its code is appended with `-` for `_`,
    /// such as the address of your documentation [default: `https://errors.example.com/`]
    ///
    /// The setting also applies to `/openapi.json`. Generated clients read only `code`, so the
    /// setting does not affect them. Before you change it, tell the callers that compare `type`, or
    /// that validate responses against the contract's file.
    #[arg(long, env = "COUNTERPART_PROBLEM_TYPE_BASE", value_name = "URL")]
    pub(super) problem_type_base: Option<String>,
    /// Format of the log on standard error: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", value_name = "FORMAT")]
    pub(super) log: Option<String>,
}

#[derive(Debug, Clone, clap::Args)]
pub(crate) struct SpiceDbFlags {
    /// gRPC address of a SpiceDB that decides access, such as `https://spicedb:50051`; several
    /// replicas need it [default: the embedded checker]
    #[arg(
        id = "spicedb_url",
        long = "spicedb-url",
        env = "COUNTERPART_SPICEDB_URL",
        value_name = "URL",
        hide_env_values = true
    )]
    pub(super) url: Option<String>,
    /// File with the preshared key of SpiceDB
    ///
    /// The key is read at the start.
    #[arg(
        id = "spicedb_token_file",
        long = "spicedb-token-file",
        env = "COUNTERPART_SPICEDB_TOKEN_FILE",
        value_name = "FILE"
    )]
    pub(super) token_file: Option<String>,
    /// File with the authority (PEM) that has signed the certificate of SpiceDB [default: those of
    /// the system]
    #[arg(
        id = "spicedb_ca_file",
        long = "spicedb-ca-file",
        env = "COUNTERPART_SPICEDB_CA_FILE",
        value_name = "FILE"
    )]
    pub(super) ca_file: Option<String>,
    /// Time after which a check with SpiceDB fails with `authz_unavailable` [default: 5s]
    #[arg(
        id = "spicedb_timeout",
        long = "spicedb-timeout",
        env = "COUNTERPART_SPICEDB_TIMEOUT",
        value_name = "DURATION"
    )]
    pub(super) timeout: Option<String>,
}
