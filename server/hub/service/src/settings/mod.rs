//! Settings of the hub.
//!
//! `flags` declares flags and variables, and `parse` turns their text into [`Settings`].

mod flags;
mod parse;

pub(crate) use self::flags::{ACCESS_VARIABLES, ControlPlaneFlag, Hub, ServeFlags};

use crate::catalogue::AddressPolicy;
use counterpart_identity::{ExpectedClaims, KeySource, PrincipalTypeClaim, TokenRules};
use counterpart_process::{Limits, LogFormat, ProblemTypeBase};
use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::time::Duration;

const PROVIDER_HOSTS: [&str; 5] = ["*.svc", "*.svc.cluster.local", "localhost", "127.0.0.1", "::1"];

/// Everything that a hub needs to start.
#[derive(Debug, Clone)]
pub struct Settings {
    /// The server listens on the first of these addresses that can be bound.
    pub listen: Vec<SocketAddr>,
    /// The kubeconfig of an administrator of the control plane.
    pub kubeconfig: PathBuf,
    /// The keys that verify users' tokens.
    pub keys: KeySource,
    pub expected: ExpectedClaims,
    /// The URL of the control plane for providers. `None` selects that of the kubeconfig.
    pub provider_server_url: Option<String>,
    /// The hosts that providers may name as their addresses.
    pub provider_hosts: AddressPolicy,
    pub log: LogFormat,
    pub limits: Limits,
    /// The address at which users reach the hub, without a path and without a final slash. `None`
    /// takes it from the header fields of each request.
    pub public_url: Option<String>,
    /// The beginning of the `type` of problems. `None` keeps that of the contract.
    pub problem_type_base: Option<ProblemTypeBase>,
    /// The client at the OpenID Connect issuer with which the portal signs users in. `None` selects
    /// the audience.
    pub oidc_client_id: Option<String>,
    /// A file with the secret of this client. A public client has none.
    pub oidc_client_secret_file: Option<PathBuf>,
    pub oidc_scopes: Vec<String>,
    /// What tokens must be like.
    pub token_rules: TokenRules,
    /// The public client in kubeconfigs for kubelogin. `None` selects that of the portal, if it is
    /// suitable.
    pub kubectl_client_id: Option<String>,
    /// The claim with the name of a user. `None` selects `sub`.
    pub username_claim: Option<String>,
    /// The text in front of this name; `-` is none. `None` selects the default of Kubernetes if a
    /// claim is set.
    pub username_prefix: Option<String>,
    /// The claim that lists the groups of a user.
    pub groups_claim: String,
    /// The text that kcp puts in front of each group.
    pub groups_prefix: String,
    /// A PEM file with authorities that verify providers, in addition to those of the system.
    pub provider_ca_file: Option<PathBuf>,
    /// Requests that may wait for one provider at the same time, and that one token may have open
    /// at the control plane.
    pub provider_requests: usize,
    /// Maximum time of a tool that keeps reporting progress.
    pub tool_timeout: Duration,
    /// The namespace of the providers' pods, to which their kubeconfigs are copied. `None` copies
    /// nothing.
    pub pod_namespace: Option<String>,
    /// The kubeconfig of the cluster that runs these pods. `None` selects the cluster that the hub
    /// runs in.
    pub pod_kubeconfig: Option<PathBuf>,
    /// Whether the hub passes the requests of `kubectl` and of controllers on to the control plane.
    pub pass_through: bool,
    /// Whether the kubeconfigs of providers name [`public_url`](Self::public_url), which must then
    /// be set, instead of the control plane.
    pub kubeconfigs_through_hub: bool,
    /// A PEM file with the authorities that verify this address. `None` leaves it to the system of
    /// each client.
    pub public_ca_file: Option<PathBuf>,
    /// The pause between two checks of the access of an open request. A token is accepted for 30
    /// seconds after its expiry, and an answer of the control plane is used for 5 seconds.
    pub access_check_interval: Duration,
    /// How long a request stays open after the last check that has confirmed its access, if later
    /// ones get no answer.
    pub access_lifetime: Duration,
    /// The time after which a connection without a request is closed. `None` selects 120 seconds.
    pub idle_timeout: Option<Duration>,
    /// How long a stopping server keeps accepting requests while `/readyz` fails.
    pub shutdown_delay: Duration,
}

impl Settings {
    /// Takes the settings that have no default. The others get the same defaults as their flags.
    pub fn new(kubeconfig: impl Into<PathBuf>, keys: KeySource, expected: ExpectedClaims) -> Self {
        let mut token_rules = TokenRules::default();
        token_rules.principal_type = PrincipalTypeClaim::optional(None);
        Self {
            listen: vec![(Ipv4Addr::LOCALHOST, 8080).into()],
            kubeconfig: kubeconfig.into(),
            keys,
            expected,
            provider_server_url: None,
            provider_hosts: AddressPolicy::new(PROVIDER_HOSTS.map(str::to_owned)),
            log: LogFormat::Text,
            limits: Limits::default(),
            public_url: None,
            problem_type_base: None,
            oidc_client_id: None,
            oidc_client_secret_file: None,
            oidc_scopes: ["openid", "profile", "email", "offline_access"].map(str::to_owned).into(),
            token_rules,
            kubectl_client_id: None,
            username_claim: None,
            username_prefix: None,
            groups_claim: "groups".to_owned(),
            groups_prefix: String::new(),
            provider_ca_file: None,
            provider_requests: 256,
            tool_timeout: Duration::from_mins(10),
            pod_namespace: None,
            pod_kubeconfig: None,
            pass_through: true,
            kubeconfigs_through_hub: false,
            public_ca_file: None,
            access_check_interval: Duration::from_secs(10),
            access_lifetime: Duration::from_secs(45),
            idle_timeout: None,
            shutdown_delay: Duration::ZERO,
        }
    }
}
