//! Flags, and the environment variables with the same meaning. The doc comments are the texts of `--help`.

use super::RawSettings;

/// For commands that only need the control plane.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ControlPlaneFlag {
    /// Kubeconfig of an administrator of the control plane [required]
    #[arg(long, env = "COUNTERPART_KUBECONFIG", hide_env_values = true, value_name = "FILE")]
    kubeconfig: Option<String>,
}

impl From<ControlPlaneFlag> for RawSettings {
    fn from(ControlPlaneFlag { kubeconfig }: ControlPlaneFlag) -> Self {
        Self { kubeconfig, ..Self::default() }
    }
}

/// For commands that sign or verify tokens.
#[derive(Debug, Clone, clap::Args)]
#[expect(clippy::struct_field_names, reason = "the names of the fields are the names of the flags")]
pub(crate) struct TokenFlags {
    /// File with the secret that signs tokens (HS256), at least 32 bytes long, for development. Reloaded when it changes
    #[arg(long, env = "COUNTERPART_JWT_SECRET_FILE", hide_env_values = true, value_name = "FILE")]
    jwt_secret_file: Option<String>,
    /// Issuer that tokens must have (claim `iss`). If it is a URL and neither a secret nor a key set is given, its keys are
    /// found by OpenID Connect Discovery [default: counterpart]
    #[arg(long, env = "COUNTERPART_JWT_ISSUER", hide_env_values = true, value_name = "TEXT")]
    jwt_issuer: Option<String>,
    /// Audience that tokens must have (claim `aud`) [default: hub]
    #[arg(long, env = "COUNTERPART_JWT_AUDIENCE", hide_env_values = true, value_name = "TEXT")]
    jwt_audience: Option<String>,
}

impl From<TokenFlags> for RawSettings {
    fn from(TokenFlags { jwt_secret_file, jwt_issuer, jwt_audience }: TokenFlags) -> Self {
        Self { jwt_secret_file, jwt_issuer, jwt_audience, ..Self::default() }
    }
}

/// All settings of `serve`.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ServeFlags {
    /// Address and port to listen on; port 0 selects a free port [default: 127.0.0.1:8080]
    #[arg(long, env = "COUNTERPART_LISTEN", hide_env_values = true, value_name = "ADDRESS")]
    listen: Option<String>,
    #[command(flatten)]
    control_plane: ControlPlaneFlag,
    #[command(flatten)]
    token: TokenFlags,
    /// File with the public keys that verify tokens: a JSON Web Key Set with RS256 or ES256 keys, each with a `kid`. Reloaded
    /// when it changes
    #[arg(long, env = "COUNTERPART_JWKS_FILE", hide_env_values = true, value_name = "FILE")]
    jwks_file: Option<String>,
    /// Claim that tells whether a token belongs to a `user` or a `service_identity`; tokens without it belong to users
    /// [default: principal_type]
    #[arg(long, env = "COUNTERPART_PRINCIPAL_TYPE_CLAIM", hide_env_values = true, value_name = "NAME")]
    principal_type_claim: Option<String>,
    /// URL of the control plane in the kubeconfigs of providers [default: the URL in the hub's own kubeconfig]
    #[arg(long, env = "COUNTERPART_PROVIDER_SERVER_URL", hide_env_values = true, value_name = "URL")]
    provider_server_url: Option<String>,
    /// Hosts at which providers may have their user interfaces and backends, separated by commas; `*.` stands for any
    /// beginning [default: *.svc,*.svc.cluster.local,localhost,127.0.0.1,::1]
    #[arg(long, env = "COUNTERPART_PROVIDER_HOSTS", hide_env_values = true, value_name = "HOSTS")]
    provider_hosts: Option<String>,
    /// Maximum time until a response begins, from `5s` to `1h`. Backends and tools of providers get four fifths of it
    /// [default: 30s]
    #[arg(long, env = "COUNTERPART_REQUEST_TIMEOUT", hide_env_values = true, value_name = "DURATION")]
    request_timeout: Option<String>,
    /// Format of the log on standard error: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", hide_env_values = true, value_name = "FORMAT")]
    log: Option<String>,
}

impl From<ServeFlags> for RawSettings {
    fn from(flags: ServeFlags) -> Self {
        Self {
            listen: flags.listen,
            kubeconfig: flags.control_plane.kubeconfig,
            jwt_secret_file: flags.token.jwt_secret_file,
            jwks_file: flags.jwks_file,
            jwt_issuer: flags.token.jwt_issuer,
            jwt_audience: flags.token.jwt_audience,
            principal_type_claim: flags.principal_type_claim,
            provider_server_url: flags.provider_server_url,
            provider_hosts: flags.provider_hosts,
            request_timeout: flags.request_timeout,
            log: flags.log,
        }
    }
}
