//! What a first program needs next to the generated crate, and how it begins.

use counterpart_build::config::Side;
use counterpart_build::{Generation, Language};
use counterpart_model::{Contract, Server};
use itertools::Itertools;

use crate::generate::crate_features;
use crate::project::library_name;
use crate::service::serves_rest;
use crate::target::Target;

/// The crates that a project can get from `init`, except the allocator. The generated one cannot
/// have such a name.
pub(super) const THIRD_PARTIES: [&str; 12] = [
    "axum",
    "kube",
    "prost",
    "prost-types",
    "tokio",
    "tonic",
    "tonic-health",
    "tonic-reflection",
    "tonic-types",
    "tower",
    "tracing",
    "tracing-subscriber",
];

const PLAIN_HTTP: &str = "plain-http";

/// A crate from the registry.
pub(super) struct Dependency {
    pub(super) name: &'static str,
    pub(super) version: &'static str,
    pub(super) has_default_features: bool,
    pub(super) features: &'static [&'static str],
    /// They choose a TLS library. A project that has the crate has chosen one, and rustls panics
    /// if it finds two providers of cryptography.
    pub(super) tls_features: &'static [&'static str],
}

const TOKIO_FOR_CLIENTS: Dependency = Dependency {
    name: "tokio",
    version: "1",
    has_default_features: true,
    features: &["macros", "rt-multi-thread"],
    tls_features: &[],
};

const TOKIO_FOR_SERVERS: Dependency =
    Dependency { features: &["macros", "net", "rt-multi-thread"], ..TOKIO_FOR_CLIENTS };

/// The version is that of `counterpart-kube`.
const KUBE: Dependency = Dependency {
    name: "kube",
    version: "5.3",
    has_default_features: false,
    features: &["client"],
    tls_features: &["rustls-tls", "aws-lc-rs"],
};

pub(super) struct Needs {
    /// Features of the generated crate.
    pub(super) features: Vec<&'static str>,
    pub(super) dependencies: Vec<Dependency>,
    pub(super) has_client: bool,
    pub(super) has_server: bool,
    /// The first line of a program, and what it gives.
    import: (String, &'static str),
}

impl Needs {
    pub(super) fn new(target: &Target, generation: &Generation) -> Self {
        let files = &generation.product().files;
        let has_file = |name: &str| files.iter().any(|file| file.path.ends_with(name));
        let is_types = target.config.only == Some(Side::Types);
        let has_client = !is_types && (has_file("/client.rs") || !target.config.has_own_client());
        let has_server = !is_types && has_file("/server.rs");
        let has_rest = generation.grpc_contract().is_some_and(serves_rest);

        // A TLS library takes half of the first build, and a server's own tests don't need it.
        let is_plain = has_server && !generation.product().contract.iter().any(needs_reqwest);
        let transport = if is_plain { PLAIN_HTTP } else { "reqwest" };
        let wanted: &[(&str, bool)] = match generation.language() {
            Language::OpenApi => {
                &[(transport, has_client && !target.config.sdk), ("serve", has_server)]
            }
            // The server of another party needs TLS.
            Language::Proto => &[("tls", has_client && !has_server), ("rest", has_rest)],
            _ => &[],
        };
        let offered = crate_features(generation);
        let is_offered = |name: &str| offered.iter().any(|all| all.get(name).is_some());
        let features = wanted.iter().filter(|(name, is_wanted)| *is_wanted && is_offered(name));

        let dependencies = match generation.language() {
            Language::Crd => vec![KUBE, TOKIO_FOR_CLIENTS],
            _ if has_server => vec![TOKIO_FOR_SERVERS],
            _ if has_client => vec![TOKIO_FOR_CLIENTS],
            _ => Vec::new(),
        };

        let api = library_name(target.config.name.as_deref().unwrap_or_default());
        let import = match (has_file("src/prelude.rs"), has_client, has_server) {
            (true, true, true) => ("prelude::*", "imports `Client` and the traits to implement"),
            (true, true, false) => ("prelude::*", "imports `Client`"),
            (true, false, _) => ("prelude::*", "imports the traits to implement"),
            (false, ..) => ("*", "imports the generated code"),
        };
        Self {
            features: features.map(|(name, _)| *name).collect(),
            dependencies,
            has_client,
            has_server,
            import: (format!("use {api}::{};", import.0), import.1),
        }
    }

    /// Lines that say how to go on, after the `first` one.
    pub(super) fn next_steps(&self, first: Option<(String, &'static str)>) -> String {
        let mut steps: Vec<(String, &str)> =
            first.into_iter().chain([self.import.clone()]).collect();
        if self.has_server {
            steps.push((
                "counterpart generate --handlers".to_owned(),
                "prints handler stubs to fill in",
            ));
        }
        steps.push((
            "counterpart generate".to_owned(),
            "regenerates the crate after you edit the contract",
        ));

        let width = steps.iter().map(|(step, _)| step.len()).max().unwrap_or_default();
        let mut lines = steps.iter().map(|(step, purpose)| format!("  {step:width$}    {purpose}"));
        let mut text = lines.join("\n");
        if self.features.contains(&PLAIN_HTTP) {
            text += "\nto call an `https` URL or use a proxy, replace the `plain-http` feature with \
                     `reqwest` in `Cargo.toml`";
        }
        text
    }
}

/// Returns true if a document has an `https` URL, an OAuth 2.0 login, which only reqwest makes, or
/// webhooks, whose URLs usually have `https`.
fn needs_reqwest(contract: &Contract) -> bool {
    let servers = contract.operations.iter().flat_map(|operation| &operation.servers);
    let mut urls = servers.chain(&contract.servers).map(Server::default_url);
    let mut flows = contract.schemes.iter().map(|scheme| &scheme.flows);
    urls.any(|url| url.to_lowercase().starts_with("https:"))
        || flows.any(|flows| flows.token_url.is_some() || flows.refresh_url.is_some())
        || !contract.webhooks.operations.is_empty()
}
