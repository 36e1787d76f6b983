//! Settings that most hubs leave at their defaults.

use counterpart_identity::TokenRules;
use std::path::PathBuf;
use std::time::Duration;

/// Further settings for [`start_with`](crate::start_with).
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Options {
    /// The address at which users reach the hub, without a path and without a final slash. `None` takes it from the
    /// header fields of each request.
    pub public_url: Option<String>,
    /// The client at the OpenID Connect issuer with which the portal signs users in. `None` selects the audience.
    pub oidc_client_id: Option<String>,
    /// A file with the secret of this client. A public client has none.
    pub oidc_client_secret_file: Option<PathBuf>,
    pub oidc_scopes: Vec<String>,
    /// What tokens must be like. The claim for their principal type is that of the [`Settings`](super::Settings).
    pub token_rules: TokenRules,
    /// The claim that lists the groups of a user.
    pub groups_claim: String,
    /// The text that kcp puts in front of each group.
    pub groups_prefix: String,
    /// A PEM file with authorities that verify providers, in addition to those of the system.
    pub provider_ca_file: Option<PathBuf>,
    /// Requests that may wait for one provider at the same time.
    pub provider_requests: usize,
    /// Maximum time of a tool that keeps reporting progress.
    pub tool_timeout: Duration,
    /// The namespace of the providers' pods, to which their kubeconfigs are copied. `None` copies nothing.
    pub pod_namespace: Option<String>,
    /// The kubeconfig of the cluster that runs these pods. `None` selects the cluster that the hub runs in.
    pub pod_kubeconfig: Option<PathBuf>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            public_url: None,
            oidc_client_id: None,
            oidc_client_secret_file: None,
            oidc_scopes: ["openid", "profile", "email", "offline_access"].map(str::to_owned).into(),
            token_rules: TokenRules::default(),
            groups_claim: "groups".to_owned(),
            groups_prefix: String::new(),
            provider_ca_file: None,
            provider_requests: 256,
            tool_timeout: Duration::from_mins(10),
            pod_namespace: None,
            pod_kubeconfig: None,
        }
    }
}
