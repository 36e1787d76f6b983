//! `Cargo.toml` of a generated crate.

use counterpart_model::{Content, Contract, Node};

use crate::context::features::{FULL, Features, OTHER_TYPES, WEBHOOKS};
use crate::options::{Membership, Options, Package, Runtime};
use crate::print::literal::{joined, toml};

/// Features of the runtime that add to a client.
const CLIENT_EXTRAS: [&str; 5] =
    ["plain-http", "reqwest", "reqwest-no-tls", "reqwest-middleware", "oauth2"];

/// Features of the runtime that are only enabled if the contract uses what they add.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Needs {
    /// Features that every user of the generated crate needs.
    features: Vec<&'static str>,
    /// Features that a server needs.
    server: Vec<&'static str>,
    /// Webhooks exchange the sides: a server sends them like a client, and a client receives them
    /// like a server.
    has_webhooks: bool,
}

impl Needs {
    pub(crate) fn new(contract: &Contract) -> Self {
        let uses = |wanted: fn(&Node<'_>) -> bool| {
            let mut found = false;
            contract.visit(&mut |node| found |= wanted(&node));
            found
        };
        let is_pattern = |node: &Node<'_>| matches!(node, Node::Pattern(_));
        let is_xml = |node: &Node<'_>| matches!(node, Node::Media(media) if matches!(media.content, Content::Xml { .. }));
        let has_pages = contract.operations.iter().any(|operation| operation.policy.page.is_some());
        let has_webhooks = !contract.webhooks.operations.is_empty();
        let enabled = |features: &[(&'static str, bool)]| {
            features.iter().filter(|(_, needed)| *needed).map(|(feature, _)| *feature).collect()
        };
        Self {
            features: enabled(&[
                ("pattern", uses(is_pattern)),
                ("serde", crate::types::always_has_serde(contract)),
                ("via-serde", crate::custom_types::uses_serde(contract)),
                ("xml", uses(is_xml)),
            ]),
            server: enabled(&[("cursors", has_pages), ("client", has_webhooks)]),
            has_webhooks,
        }
    }

    /// The line that makes included modules name the features that their package must enable.
    pub(crate) fn check(&self, options: &Options) -> Option<String> {
        let server = self.server.iter().filter(|_| options.sides.server());
        let checked = self.features.iter().chain(server).copied();
        let names: Vec<&str> =
            checked.filter(|name| ["cursors", "pattern", "xml"].contains(name)).collect();
        (!names.is_empty())
            .then(|| format!("counterpart::requires_features!({});", names.join(", ")))
    }
}

/// `Cargo.toml` of a generated crate.
#[derive(Debug)]
pub struct Manifest<'a> {
    pub package: &'a Package,
    /// The sentence about the origin of the files.
    pub header: &'a str,
    /// The name of the contract.
    pub contract: &'a str,
    /// The lines of `[features]`. Without any, the table is left out.
    pub features: Vec<String>,
    /// The lines of `[dependencies]`.
    pub dependencies: Vec<String>,
}

impl Manifest<'_> {
    /// The text of the file.
    pub fn text(&self) -> String {
        let mut lines = vec![
            format!("# {}", self.header),
            "[package]".to_owned(),
            format!("name = {}", toml(&self.package.name)),
            format!(
                "description = {}",
                toml(&format!("Generated code for the `{}` contract.", self.contract))
            ),
        ];
        let inherited = ["version", "edition", "rust-version", "license"]
            .map(|key| format!("{key}.workspace = true"));
        match self.package.membership {
            Membership::Published => lines.extend(inherited),
            Membership::Inheriting => {
                lines.extend(inherited);
                lines.push("publish.workspace = true".to_owned());
            }
            Membership::Plain | Membership::Alone => {
                lines.extend(
                    ["version = \"0.1.0\"", "edition = \"2024\"", "publish = false"]
                        .map(str::to_owned),
                );
                // The generator shares its oldest Rust with the runtimes.
                lines.push(format!("rust-version = {}", toml(env!("CARGO_PKG_RUST_VERSION"))));
            }
        }
        // Generated crates have no tests. Without these lines, `cargo test` in a workspace would
        // compile them twice.
        lines.extend(["", "[lib]"].map(str::to_owned));
        if self.package.membership == Membership::Published {
            lines.push(format!("name = {}", toml(&self.contract.replace('-', "_"))));
        }
        lines.extend(["test = false", "doctest = false"].map(str::to_owned));
        // The empty table tells Cargo that the workspace's lints are left out on purpose.
        lines.extend(["", "[lints]"].map(str::to_owned));
        let tables = [("[features]", &self.features), ("[dependencies]", &self.dependencies)];
        for (name, table) in tables.into_iter().filter(|(_, table)| !table.is_empty()) {
            lines.extend([String::new(), name.to_owned()]);
            lines.extend_from_slice(table);
        }
        if self.package.membership == Membership::Alone {
            lines.extend(["", "[workspace]"].map(str::to_owned));
        }
        lines.join("\n") + "\n"
    }
}

/// The text of the file for a crate that uses the runtime `counterpart`.
pub(crate) fn manifest_text(
    contract: &Contract,
    package: &Package,
    options: &Options,
    parts: Option<&Features>,
) -> String {
    let needs = Needs::new(contract);
    let manifest = Manifest {
        package,
        header: &options.header(),
        contract: &contract.name.wire,
        features: parts.map_or_else(|| features(&needs, options), sdk_features),
        dependencies: vec![package.runtime.dependency("counterpart", &needs.features)],
    };
    manifest.text()
}

fn features(needs: &Needs, options: &Options) -> Vec<String> {
    let sides = [
        (
            "client",
            options.sides.client(),
            if needs.has_webhooks { ["server"].as_slice() } else { &[] },
        ),
        ("server", options.sides.server(), needs.server.as_slice()),
    ];
    let sides: Vec<_> = sides.into_iter().filter(|(_, is_generated, _)| *is_generated).collect();
    let mut lines =
        vec![format!("default = [{}]", joined(sides.iter().map(|(side, ..)| toml(side))))];
    for (side, _, more) in sides {
        let features = [side].into_iter().chain(more.iter().copied());
        let features = joined(features.map(|feature| toml(&format!("counterpart/{feature}"))));
        lines.push(format!("{side} = [{features}]"));
    }
    if options.sides.server() || needs.has_webhooks {
        lines.push(extra("serve", if options.sides.server() { "server" } else { "client" }));
    }
    if options.sides.client() || needs.has_webhooks {
        let side = if options.sides.client() { "client" } else { "server" };
        lines.extend(CLIENT_EXTRAS.map(|name| extra(name, side)));
    }
    lines.push(forwarded("serde"));
    lines
}

/// The features of a client with one for each tag. Only its webhooks need the runtime's server.
fn sdk_features(parts: &Features) -> Vec<String> {
    let mut lines = vec![feature("default", ["client", FULL]), forwarded("client")];
    lines.extend(CLIENT_EXTRAS.map(|name| extra(name, "client")));
    lines.push(forwarded("serde"));

    // Without `client`, the compiler would find no `Client`, and would not say why.
    let mut all: Vec<&str> = parts.tags().into_iter().collect();
    let mut of_parts: Vec<String> = all.iter().map(|name| feature(name, ["client"])).collect();
    all.push(OTHER_TYPES);
    of_parts.push(feature(OTHER_TYPES, []));
    if parts.has_webhooks() {
        all.push(WEBHOOKS);
        of_parts.push(feature(WEBHOOKS, ["client", "counterpart/server"]));
        of_parts.push(extra("serve", WEBHOOKS));
    }
    lines.push(feature(FULL, all));
    lines.extend(of_parts);
    lines
}

/// A line of `[features]`.
fn feature<'f>(name: &str, enabled: impl IntoIterator<Item = &'f str>) -> String {
    format!("{name} = [{}]", joined(enabled.into_iter().map(toml)))
}

/// A feature that enables that of the runtime.
fn forwarded(name: &str) -> String {
    feature(name, [format!("counterpart/{name}").as_str()])
}

/// Like [`forwarded`], for one that `needs` another feature of the crate.
fn extra(name: &str, needs: &str) -> String {
    feature(name, [needs, &format!("counterpart/{name}")])
}

impl Runtime {
    /// Formats a `[dependencies]` entry for a crate from this source, enabling only the given
    /// features.
    pub fn dependency(&self, name: &str, features: &[&str]) -> String {
        let features = joined(features.iter().map(|feature| toml(feature)));
        let features =
            if features.is_empty() { features } else { format!(", features = [{features}]") };
        match self {
            Self::Workspace if features.is_empty() => format!("{name}.workspace = true"),
            Self::Workspace => format!("{name} = {{ workspace = true{features} }}"),
            other => {
                format!("{name} = {{ {}, default-features = false{features} }}", source(other))
            }
        }
    }
}

/// The keys of a dependency for its source: `version = "0.3.0", path = "../runtime"`.
///
/// With a version next to a path or a repository, Cargo refuses an older runtime, and the crate can
/// be published.
pub(crate) fn source(runtime: &Runtime) -> String {
    let location = match runtime {
        Runtime::Workspace => return "workspace = true".to_owned(),
        Runtime::Version(version) => return format!("version = {}", toml(version)),
        Runtime::Path(path) => format!("path = {}", toml(path)),
        Runtime::Git { url, revision: None } => format!("git = {}", toml(url)),
        Runtime::Git { url, revision: Some(revision) } => {
            format!("git = {}, rev = {}", toml(url), toml(revision))
        }
    };
    format!("version = {}, {location}", toml(env!("CARGO_PKG_VERSION")))
}
