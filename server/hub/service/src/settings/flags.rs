//! Flags, and the environment variables with the same meaning. The doc comments are the texts of `--help`.

use counterpart_identity::flags::{Audience, TokenFlags};

#[derive(Debug, Clone)]
pub(crate) struct Hub;

impl Audience for Hub {
    const NAME: &'static str = "hub";
}

/// For commands that only need the control plane.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ControlPlaneFlag {
    /// Kubeconfig of an administrator of the control plane [required]
    #[arg(long, env = "COUNTERPART_KUBECONFIG", value_name = "FILE")]
    pub(super) kubeconfig: Option<String>,
}

/// All settings of `serve`.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ServeFlags {
    /// Address and port to listen on; port 0 selects a free port [default: 127.0.0.1:8080]
    #[arg(long, env = "COUNTERPART_LISTEN", value_name = "ADDRESS")]
    pub(super) listen: Option<String>,
    #[command(flatten)]
    pub(super) control_plane: ControlPlaneFlag,
    #[command(flatten)]
    pub(super) token: TokenFlags<Hub>,
    /// File with the public keys that verify tokens: a JSON Web Key Set with RS256 or ES256 keys, each with a `kid`. Reloaded
    /// when it changes. Without this file and a secret, the keys of an issuer that is a URL are found by OpenID Connect
    /// Discovery
    #[arg(long, env = "COUNTERPART_JWKS_FILE", value_name = "FILE")]
    pub(super) jwks_file: Option<String>,
    /// Claim that tells whether a token belongs to a `user` or a `service_identity`; tokens without it belong to users
    /// [default: principal_type]
    #[arg(long, env = "COUNTERPART_PRINCIPAL_TYPE_CLAIM", value_name = "NAME")]
    pub(super) principal_type_claim: Option<String>,
    /// URL of the control plane in the kubeconfigs of providers [default: the URL in the hub's own kubeconfig]
    #[arg(long, env = "COUNTERPART_PROVIDER_SERVER_URL", value_name = "URL")]
    pub(super) provider_server_url: Option<String>,
    /// Hosts at which providers may have their user interfaces and backends, separated by commas; `*.` stands for any
    /// beginning [default: *.svc,*.svc.cluster.local,localhost,127.0.0.1,::1]
    #[arg(long, env = "COUNTERPART_PROVIDER_HOSTS", value_name = "HOSTS")]
    pub(super) provider_hosts: Option<String>,
    /// Maximum time until a response begins, from `5s` to `1h`. Backends and tools of providers get four fifths of it
    /// [default: 30s]
    #[arg(long, env = "COUNTERPART_REQUEST_TIMEOUT", value_name = "DURATION")]
    pub(super) request_timeout: Option<String>,
    /// Format of the log on standard error: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", value_name = "FORMAT")]
    pub(super) log: Option<String>,
}
