//! Flags, and the environment variables with the same meaning. The doc comments are the texts of
//! `--help`.

use counterpart_identity::flags::{Audience, RuleFlags, TokenFlags};
use counterpart_process::settings::{ConnectionFlags, ShutdownFlag};

/// The hub's own variables that restrict access, so that a typo in one must stop the server.
pub(crate) const ACCESS_VARIABLES: &[&str] = &[
    "COUNTERPART_GROUPS_PREFIX",
    "COUNTERPART_NO_PASS_THROUGH",
    "COUNTERPART_PROVIDER_HOSTS",
    "COUNTERPART_USERNAME_PREFIX",
];

#[derive(Debug, Clone)]
pub(crate) struct Hub;

impl Audience for Hub {
    const NAME: &'static str = "hub";
}

/// For commands that only need the control plane.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ControlPlaneFlag {
    /// Admin kubeconfig for the control plane [required]
    ///
    /// A running hub watches this file and any files it references. A new token, client
    /// certificate, CA or server takes effect within a second. While a file is missing or invalid,
    /// the hub logs a warning and keeps using the previous credentials.
    ///
    /// To replace the file, write a new one and rename it into place. In a pod, mount the Secret as
    /// a directory, because Kubernetes doesn't update `subPath` mounts.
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
    pub(super) connection: ConnectionFlags,
    #[command(flatten)]
    pub(super) shutdown: ShutdownFlag,
    #[command(flatten)]
    pub(super) control_plane: ControlPlaneFlag,
    #[command(flatten)]
    pub(super) token: TokenFlags<Hub>,
    /// JSON Web Key Set file with the public keys for verifying tokens. Each key needs a `kid`.
    /// Reloaded when it changes. If neither this file nor a secret is set and the issuer is a URL,
    /// keys are fetched through OpenID Connect Discovery. Set SSL_CERT_FILE if the issuer uses a
    /// private CA
    #[arg(long, env = "COUNTERPART_JWKS_FILE", value_name = "FILE")]
    pub(super) jwks_file: Option<String>,
    #[command(flatten)]
    pub(super) rules: RuleFlags,
    /// Control plane URL to use in providers' kubeconfigs [default: the URL in the hub's own
    /// kubeconfig]
    #[arg(long, env = "COUNTERPART_PROVIDER_SERVER_URL", value_name = "URL")]
    pub(super) provider_server_url: Option<String>,
    /// Comma-separated hosts allowed for providers' user interfaces and backends. `*.` matches any
    /// prefix [default: *.svc,*.svc.cluster.local,localhost,127.0.0.1,::1]
    #[arg(long, env = "COUNTERPART_PROVIDER_HOSTS", value_name = "HOSTS")]
    pub(super) provider_hosts: Option<String>,
    /// Timeout for starting a response, from `5s` to `1h`. Provider backends and tools may stay
    /// silent for up to 80% of this time [default: 30s]
    #[arg(long, env = "COUNTERPART_REQUEST_TIMEOUT", value_name = "DURATION")]
    pub(super) request_timeout: Option<String>,
    /// Log format on stderr: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", value_name = "FORMAT")]
    pub(super) log: Option<String>,
    /// Public URL of the hub, such as `https://hub.example.com` [default: taken from each request]
    ///
    /// This is the base of the sign-in redirect URL. By default, it's derived from the `Host` and
    /// `X-Forwarded-*` headers.
    #[arg(long, env = "COUNTERPART_PUBLIC_URL", value_name = "URL")]
    pub(super) public_url: Option<String>,
    /// Prefix for each problem's `type`, such as your documentation URL. The error code is
    /// appended, with `_` replaced by `-` [default: `https://errors.example.com/`]
    ///
    /// This also applies to `/openapi.json`, but not to responses from providers. Generated clients
    /// only read `code`, so they aren't affected. Before changing it, notify any callers that
    /// compare `type` or validate responses against the contract file.
    #[arg(long, env = "COUNTERPART_PROBLEM_TYPE_BASE", value_name = "URL")]
    pub(super) problem_type_base: Option<String>,
    /// Has no effect, since backends are always closed. The chart sets it for older images
    #[arg(long, env = "COUNTERPART_CLOSED_BACKENDS", hide = true)]
    closed_backends: bool,
    /// Reject requests to `/clusters/`, `/services/apiexport/` and `/shards/` instead of proxying
    /// them. `kubectl` and providers must then connect to the control plane directly
    #[arg(long, env = "COUNTERPART_NO_PASS_THROUGH")]
    pub(super) no_pass_through: bool,
    /// Use the public URL in providers' kubeconfigs, so they don't need direct access to the
    /// control plane
    ///
    /// The kubeconfigs then point to `/clusters/ID` under the public URL. Controllers reach each
    /// shard through `/shards/HOST:PORT/services/apiexport/`, so the hub needs permission to list
    /// `shards` in `root`.
    ///
    /// With an `http://` URL, the token is embedded in the kubeconfig's server URL.
    #[arg(long, env = "COUNTERPART_KUBECONFIGS_THROUGH_HUB")]
    pub(super) kubeconfigs_through_hub: bool,
    /// PEM file with the public URL's CA certificate, for kubeconfigs that go through the hub or
    /// come from the portal [default: each client's system certificates]
    #[arg(long, env = "COUNTERPART_PUBLIC_CA_FILE", value_name = "FILE")]
    pub(super) public_ca_file: Option<String>,
    /// OpenID Connect client ID that the portal uses to sign users in [default: the audience]
    ///
    /// The ID token is used as the bearer token. If it's missing the hub's audience because the
    /// client ID is different, the access token is used instead, and must be a JSON Web Token with
    /// that audience.
    #[arg(long, env = "COUNTERPART_OIDC_CLIENT_ID", value_name = "ID")]
    pub(super) oidc_client_id: Option<String>,
    /// File containing the OpenID Connect client secret. Not needed for public clients
    ///
    /// The file is read at every sign-in step, so you can change the secret without restarting.
    #[arg(long, env = "COUNTERPART_OIDC_CLIENT_SECRET_FILE", value_name = "FILE")]
    pub(super) oidc_client_secret_file: Option<String>,
    /// Comma-separated scopes for the portal and MCP clients to request [default:
    /// openid,profile,email,offline_access]
    ///
    /// Add `groups` if your issuer requires that scope to send groups. The portal only requests
    /// scopes that are in the issuer's `scopes_supported` or contain a colon, such as
    /// `api://hub/use`.
    #[arg(long, env = "COUNTERPART_OIDC_SCOPES", value_name = "SCOPES")]
    pub(super) oidc_scopes: Option<String>,
    /// Public client ID that kubelogin uses to sign in `kubectl` users [default: the portal's
    /// client, if it has no secret and its ID matches the audience]
    #[arg(long, env = "COUNTERPART_KUBECTL_CLIENT_ID", value_name = "ID")]
    pub(super) kubectl_client_id: Option<String>,
    /// Claim to use as the username, like kcp's `--oidc-username-claim` [default: sub]
    ///
    /// Tokens without this claim are rejected with 401. If the claim is `email`, so are tokens
    /// where `email_verified` is present but not `true`.
    ///
    /// With this flag, the `X-Kedge-User` header sent to backends may contain spaces and UTF-8.
    #[arg(long, env = "COUNTERPART_USERNAME_CLAIM", value_name = "NAME")]
    pub(super) username_claim: Option<String>,
    /// Prefix for usernames, or `-` for none, like kcp's `--oidc-username-prefix` [default: the
    /// issuer followed by `#`, or none if --username-claim is `email` or unset]
    ///
    /// If you set neither this prefix nor `--username-claim`, run kcp with
    /// `--oidc-username-prefix=-`.
    #[arg(long, env = "COUNTERPART_USERNAME_PREFIX", value_name = "TEXT")]
    pub(super) username_prefix: Option<String>,
    /// Claim that lists a user's groups, like kcp's `--oidc-groups-claim` [default: groups]
    ///
    /// The claim must be a string or a list of strings. Any other value is treated as no groups.
    /// Like kcp, the hub adds the `system:authenticated` group.
    #[arg(long, env = "COUNTERPART_GROUPS_CLAIM", value_name = "NAME")]
    pub(super) groups_claim: Option<String>,
    /// Prefix for group names, like kcp's `--oidc-groups-prefix`. Recommended, because otherwise
    /// the issuer can put users in kcp's admin groups
    #[arg(long, env = "COUNTERPART_GROUPS_PREFIX", value_name = "TEXT")]
    pub(super) groups_prefix: Option<String>,
    /// PEM file with CA certificates for verifying `https://` providers, in addition to the
    /// system's certificates
    ///
    /// The file is read at startup.
    #[arg(long, env = "COUNTERPART_PROVIDER_CA_FILE", value_name = "FILE")]
    pub(super) provider_ca_file: Option<String>,
    /// Maximum concurrent requests per provider, beyond which requests get a 503. Also limits the
    /// open control plane requests and watches per token [default: 256]
    ///
    /// Tool calls count toward a provider's limit. Requests waiting on a provider don't count
    /// toward the server's own concurrency limit, so a slow provider doesn't affect the others.
    ///
    /// If requests fail with `provider_overloaded` even though the provider is healthy, raise this
    /// limit or add hub replicas.
    #[arg(long, env = "COUNTERPART_PROVIDER_REQUESTS", value_name = "NUMBER")]
    pub(super) provider_requests: Option<String>,
    /// Timeout for a tool that keeps reporting progress, from `5s` to `1h` [default: 10m]
    ///
    /// This only applies if the client accepts `text/event-stream`, which the hub uses to forward
    /// progress. For other clients, the tool must finish within 80% of `--request-timeout`.
    #[arg(long, env = "COUNTERPART_TOOL_TIMEOUT", value_name = "DURATION")]
    pub(super) tool_timeout: Option<String>,
    /// Namespace that provider pods run in. The hub copies each provider's kubeconfig into a Secret
    /// there
    ///
    /// The hub uses its pod's service account, or the file given by `--pod-kubeconfig`. The account
    /// needs `list`, `watch`, `create`, `patch` and `delete` permissions on Secrets in that
    /// namespace, which the chart grants.
    ///
    /// The copy has the same name as the Secret in kcp: `PROVIDER-kubeconfig`, or the Provider's
    /// `spec.secretName`. It's updated when the token changes, restored if deleted, and removed
    /// along with the provider. The hub only modifies Secrets labeled
    /// `providers.kedge.faros.sh/managed-by=counterpart-hub`. If it can't write or delete the copy,
    /// the Provider reports the reason `SecretError` along with the cause, and its removal is put
    /// on hold.
    ///
    /// The hub does not delete copies in a namespace that is no longer configured.
    #[arg(long, env = "COUNTERPART_POD_NAMESPACE", value_name = "NAME")]
    pub(super) pod_namespace: Option<String>,
    /// Kubeconfig for the cluster that runs provider pods [default: the cluster that the hub runs
    /// in]
    #[arg(long, env = "COUNTERPART_POD_KUBECONFIG", value_name = "FILE")]
    pub(super) pod_kubeconfig: Option<String>,
}
