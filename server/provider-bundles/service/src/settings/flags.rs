//! Flags, and the environment variables with the same meaning. The doc comments are the texts of `--help`.

use counterpart_identity::flags::{Audience, TokenFlags};

#[derive(Debug, Clone)]
pub(crate) struct ProviderBundles;

impl Audience for ProviderBundles {
    const NAME: &'static str = "provider-bundles";
}

/// For commands that only need the database.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct DatabaseFlag {
    /// Database file, as `sqlite://path`; `serve` and `migrate` create it if it is missing [required]
    #[arg(long, env = "COUNTERPART_DATABASE_URL", value_name = "URL")]
    pub(super) database_url: Option<String>,
}

/// All settings of `serve`.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ServeFlags {
    /// Address and port to listen on; port 0 selects a free port [default: 127.0.0.1:8080]
    #[arg(long, env = "COUNTERPART_LISTEN", value_name = "ADDRESS")]
    pub(super) listen: Option<String>,
    #[command(flatten)]
    pub(super) database: DatabaseFlag,
    #[command(flatten)]
    pub(super) token: TokenFlags<ProviderBundles>,
    /// File with the public keys that verify tokens, instead of a secret: a JSON Web Key Set with RS256 or ES256 keys,
    /// each with a `kid`. Reloaded when it changes
    #[arg(long, env = "COUNTERPART_JWKS_FILE", value_name = "FILE")]
    pub(super) jwks_file: Option<String>,
    /// File with the keys that encrypt pagination cursors, one `id:base64url(32 bytes)` per line; the first key encrypts,
    /// all of them decrypt [default: the database file with `.cursor-keys` appended, created if it is missing]
    #[arg(long, env = "COUNTERPART_CURSOR_KEYS_FILE", value_name = "FILE")]
    pub(super) cursor_keys_file: Option<String>,
    /// Relationships file (SpiceDB YAML); loaded at startup and on SIGHUP
    #[arg(long, env = "COUNTERPART_RELATIONSHIPS_FILE", value_name = "FILE")]
    pub(super) relationships_file: Option<String>,
    /// Pause between polls of an empty outbox, such as `200ms` or `1s` [default: 200ms]
    #[arg(long, env = "COUNTERPART_OUTBOX_INTERVAL", value_name = "DURATION")]
    pub(super) outbox_interval: Option<String>,
    /// Whether the API is available; with `off`, every operation responds with 501 [default: on]
    #[arg(long, env = "COUNTERPART_PROVIDER_BUNDLES", value_name = "on|off")]
    pub(super) provider_bundles: Option<String>,
    /// Format of the log on standard error: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", value_name = "FORMAT")]
    pub(super) log: Option<String>,
}
