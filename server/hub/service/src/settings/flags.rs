//! Flags, and the environment variables with the same meaning. The doc comments are the texts of
//! `--help`.

use counterpart_identity::flags::{Audience, RuleFlags, TokenFlags};
use counterpart_process::settings::ConnectionFlags;

#[derive(Debug, Clone)]
pub(crate) struct Hub;

impl Audience for Hub {
    const NAME: &'static str = "hub";
}

/// For commands that only need the control plane.
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct ControlPlaneFlag {
    /// Kubeconfig of an administrator of the control plane [required]
    ///
    /// A running hub follows this file, and the files that it refers to. A new token, client
    /// certificate, authority or server takes effect within a second. While a file is missing or
    /// invalid, the former credentials stay in use, and the log has a warning.
    ///
    /// Replace the file by renaming a complete one. In a pod, mount the Secret as a folder, because
    /// Kubernetes does not update a mount with `subPath`.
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
    pub(super) control_plane: ControlPlaneFlag,
    #[command(flatten)]
    pub(super) token: TokenFlags<Hub>,
    /// File with the public keys that verify tokens: a JSON Web Key Set whose keys each have a
    /// `kid`. Reloaded when it changes. Without this file and a secret, the keys of an issuer that
    /// is a URL are found by OpenID Connect Discovery; the variable SSL_CERT_FILE can name its
    /// private authority
    #[arg(long, env = "COUNTERPART_JWKS_FILE", value_name = "FILE")]
    pub(super) jwks_file: Option<String>,
    #[command(flatten)]
    pub(super) rules: RuleFlags,
    /// URL of the control plane in the kubeconfigs of providers [default: the URL in the hub's own
    /// kubeconfig]
    #[arg(long, env = "COUNTERPART_PROVIDER_SERVER_URL", value_name = "URL")]
    pub(super) provider_server_url: Option<String>,
    /// Hosts at which providers may have their user interfaces and backends, separated by commas;
    /// `*.` stands for any beginning [default: *.svc,*.svc.cluster.local,localhost,127.0.0.1,::1]
    #[arg(long, env = "COUNTERPART_PROVIDER_HOSTS", value_name = "HOSTS")]
    pub(super) provider_hosts: Option<String>,
    /// Maximum time until a response begins, from `5s` to `1h`. Backends and tools of providers may
    /// be silent for four fifths of it [default: 30s]
    #[arg(long, env = "COUNTERPART_REQUEST_TIMEOUT", value_name = "DURATION")]
    pub(super) request_timeout: Option<String>,
    /// Format of the log on standard error: `text` or `json` [default: text]
    #[arg(long, env = "COUNTERPART_LOG", value_name = "FORMAT")]
    pub(super) log: Option<String>,
    #[command(flatten)]
    pub(super) options: OptionFlags,
}

/// The settings of [`Options`](super::Options).
#[derive(Debug, Clone, clap::Args)]
pub(crate) struct OptionFlags {
    /// Address at which users reach the hub, such as `https://hub.example.com` [default: that of
    /// each request]
    ///
    /// The redirect address for signing in begins with this URL, by default with the address from
    /// `Host` and `X-Forwarded-*`.
    #[arg(long, env = "COUNTERPART_PUBLIC_URL", value_name = "URL")]
    pub(super) public_url: Option<String>,
    /// Beginning of the `type` of each problem, to which its code is appended with `-` for `_`,
    /// such as the address of your documentation [default: `https://errors.example.com/`]
    ///
    /// The setting also applies to `/openapi.json`. Responses of the hub's providers stay
    /// unchanged. Generated clients read only `code`, so the setting does not affect them. Before
    /// you change it, tell the callers that compare `type`, or that validate responses against the
    /// contract's file.
    #[arg(long, env = "COUNTERPART_PROBLEM_TYPE_BASE", value_name = "URL")]
    pub(super) problem_type_base: Option<String>,
    /// Refuse all requests without a token to a backend whose catalogue entry lists no public
    /// paths. Recommended; without it, anyone can call such a backend
    #[arg(long, env = "COUNTERPART_CLOSED_BACKENDS")]
    pub(super) closed_backends: bool,
    /// Refuse `/clusters/`, `/services/apiexport/` and `/shards/` instead of passing them on to the
    /// control plane. `kubectl` and providers then need its own address
    #[arg(long, env = "COUNTERPART_NO_PASS_THROUGH")]
    pub(super) no_pass_through: bool,
    /// Name the public URL in the kubeconfigs of providers, so that they need not reach the control
    /// plane
    ///
    /// The kubeconfigs then name `/clusters/ID` below the public URL. Controllers reach each shard
    /// below `/shards/HOST:PORT/services/apiexport/`; for this, the hub must be allowed to list
    /// `shards` in `root`.
    ///
    /// With `http://`, kubeconfigs have the token in their server URL.
    #[arg(long, env = "COUNTERPART_KUBECONFIGS_THROUGH_HUB")]
    pub(super) kubeconfigs_through_hub: bool,
    /// PEM file with the authority that verifies the public URL, for these kubeconfigs and those
    /// from the portal [default: those of each client's system]
    #[arg(long, env = "COUNTERPART_PUBLIC_CA_FILE", value_name = "FILE")]
    pub(super) public_ca_file: Option<String>,
    /// Client at the OpenID Connect issuer with which the portal signs users in [default: the
    /// audience]
    ///
    /// The ID token becomes the bearer token. If it lacks the hub's audience, because the client
    /// has another name, the access token is used instead. That must then be a JSON Web Token with
    /// this audience.
    #[arg(long, env = "COUNTERPART_OIDC_CLIENT_ID", value_name = "ID")]
    pub(super) oidc_client_id: Option<String>,
    /// File with the secret of this client, unless it is a public one
    ///
    /// The file is read at each step of signing in, so a new secret needs no restart.
    #[arg(long, env = "COUNTERPART_OIDC_CLIENT_SECRET_FILE", value_name = "FILE")]
    pub(super) oidc_client_secret_file: Option<String>,
    /// Scopes that the portal and MCP clients ask for, separated by commas [default:
    /// openid,profile,email,offline_access]
    ///
    /// Add `groups` if your issuer needs that scope to send groups. The portal asks only for scopes
    /// that are in the issuer's `scopes_supported`, and for those with a colon, such as
    /// `api://hub/use`.
    #[arg(long, env = "COUNTERPART_OIDC_SCOPES", value_name = "SCOPES")]
    pub(super) oidc_scopes: Option<String>,
    /// Public client with which kubelogin signs users of `kubectl` in [default: that of the portal,
    /// if it has no secret and is named like the audience]
    #[arg(long, env = "COUNTERPART_KUBECTL_CLIENT_ID", value_name = "ID")]
    pub(super) kubectl_client_id: Option<String>,
    /// Claim with the name of a user, like kcp's `--oidc-username-claim` [default: sub]
    ///
    /// A token without that claim gets 401. If the claim is `email`, so does a token that has
    /// `email_verified` with another value than `true`.
    ///
    /// With this flag, the header field `X-Kedge-User` that backends receive may contain spaces and
    /// UTF-8.
    #[arg(long, env = "COUNTERPART_USERNAME_CLAIM", value_name = "NAME")]
    pub(super) username_claim: Option<String>,
    /// Text in front of this name, or `-` for none, like kcp's `--oidc-username-prefix` [default:
    /// the issuer and `#`; none for `email`, and without --username-claim]
    ///
    /// If you set neither a prefix for users nor `--username-claim`, kcp needs
    /// `--oidc-username-prefix=-`.
    #[arg(long, env = "COUNTERPART_USERNAME_PREFIX", value_name = "TEXT")]
    pub(super) username_prefix: Option<String>,
    /// Claim that lists the groups of a user, like kcp's `--oidc-groups-claim` [default: groups]
    ///
    /// The groups claim is a string or a list of strings; with any other value, the user has no
    /// groups. Like kcp, the hub adds the group `system:authenticated`.
    #[arg(long, env = "COUNTERPART_GROUPS_CLAIM", value_name = "NAME")]
    pub(super) groups_claim: Option<String>,
    /// Text in front of each group, like kcp's `--oidc-groups-prefix`. Recommended; without it,
    /// the issuer can name the groups of kcp's administrators
    #[arg(long, env = "COUNTERPART_GROUPS_PREFIX", value_name = "TEXT")]
    pub(super) groups_prefix: Option<String>,
    /// PEM file with authorities that verify providers at `https://` addresses, in addition to
    /// those of the system
    ///
    /// The file is read at the start.
    #[arg(long, env = "COUNTERPART_PROVIDER_CA_FILE", value_name = "FILE")]
    pub(super) provider_ca_file: Option<String>,
    /// Requests that may wait for one provider at the same time; further ones get 503. Also the
    /// requests and watches that one token may have open at the control plane [default: 256]
    ///
    /// The requests that wait for a provider include the calls of its tools. They do not count
    /// among the concurrent requests of the server, so a slow provider affects no other.
    ///
    /// If requests get `provider_overloaded` although the provider is healthy, raise this number or
    /// add replicas of the hub.
    #[arg(long, env = "COUNTERPART_PROVIDER_REQUESTS", value_name = "NUMBER")]
    pub(super) provider_requests: Option<String>,
    /// Maximum time of a tool that keeps reporting progress, from `5s` to `1h` [default: 10m]
    ///
    /// A tool only gets this time if the client accepts `text/event-stream`, in which the hub
    /// passes the progress on. For any other client, the tool has four fifths of
    /// `--request-timeout` in total.
    #[arg(long, env = "COUNTERPART_TOOL_TIMEOUT", value_name = "DURATION")]
    pub(super) tool_timeout: Option<String>,
    /// Namespace of the providers' pods. The hub copies the kubeconfig of each provider into a
    /// Secret there
    ///
    /// The hub uses the service account of its pod, or the file in `--pod-kubeconfig`. The account
    /// needs the verbs `list`, `watch`, `create`, `patch` and `delete` on the Secrets of that
    /// namespace, which the chart grants.
    ///
    /// The copy is named like the Secret in kcp: `PROVIDER-kubeconfig`, or `spec.secretName` of the
    /// Provider. It is updated with the token, restored if it is deleted, and deleted with the
    /// provider. The hub only changes Secrets with its label
    /// `providers.kedge.faros.sh/managed-by=counterpart-hub`. If the hub cannot write or delete the
    /// copy, the Provider has the reason `SecretError` with the cause, and its removal waits.
    ///
    /// The hub does not delete copies in a namespace that is no longer configured.
    #[arg(long, env = "COUNTERPART_POD_NAMESPACE", value_name = "NAME")]
    pub(super) pod_namespace: Option<String>,
    /// Kubeconfig of the cluster that runs these pods [default: the cluster that the hub runs in]
    #[arg(long, env = "COUNTERPART_POD_KUBECONFIG", value_name = "FILE")]
    pub(super) pod_kubeconfig: Option<String>,
}
