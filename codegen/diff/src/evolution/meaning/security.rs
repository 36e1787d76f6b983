//! Security schemes, which are compared by their kind rather than by their name.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::{Alternative, Contract, Scheme, SchemeKind, Security};

use super::super::compare::Pairing;
use super::super::graph::{Node, Role};
use super::super::topic::Topic;
use super::super::words::NO_CREDENTIALS;
use super::Builder;

/// The words for the security schemes of two versions.
#[derive(Debug)]
pub(in super::super) struct Schemes {
    /// Kinds that several schemes of one version have. Only those schemes are described with their
    /// name.
    shared: BTreeSet<String>,
    /// The old names of renamed schemes, by their new ones.
    old_names: BTreeMap<String, String>,
}

impl Schemes {
    pub(in super::super) fn new(contracts: [&Contract; 2]) -> Self {
        let mut shared = BTreeSet::new();
        for contract in contracts {
            let mut seen = BTreeSet::new();
            let kinds = contract.schemes.iter().map(|scheme| kind_of(&scheme.kind));
            shared.extend(kinds.filter(|kind| !seen.insert(kind.clone())));
        }
        let [old, new] = contracts.map(|contract| contract.schemes.iter().collect());
        let mut pairing: Pairing<&Scheme> = Pairing::new(old, new);
        pairing.by(|scheme| Some(&scheme.name.wire));
        pairing.pairs.clear();
        pairing.by_unique(|scheme| kind_of(&scheme.kind));
        let old_names =
            pairing.pairs.iter().map(|[old, new]| (new.name.wire.clone(), old.name.wire.clone()));
        Self { shared, old_names: old_names.collect() }
    }

    pub(super) fn words(&self, scheme: &Scheme) -> String {
        // The URLs of flows are compared with the remainder of the document.
        let Scheme { name, kind, docs: _, origin: _, flows: _ } = scheme;
        let kind = kind_of(kind);
        let name = self.old_names.get(&name.wire).unwrap_or(&name.wire);
        if self.shared.contains(&kind) { format!("{kind} (`{name}`)") } else { kind }
    }
}

impl Builder<'_, '_> {
    /// Adds the security of an operation, and sets its role.
    pub(super) fn security(&mut self, node: &mut Node, security: &Security) {
        // With or without `security: []`, every caller is accepted.
        let Security { alternatives, ignores_credentials: _ } = security;
        let mut credentials = Vec::new();
        for Alternative { schemes } in alternatives {
            let mut words = BTreeSet::new();
            let mut required = BTreeSet::new();
            for (id, scopes) in schemes {
                let Some(scheme) = self.contract.schemes.get(id.0 as usize) else { continue };
                let scheme = self.schemes.words(scheme);
                let scopes: BTreeSet<&str> = scopes.iter().map(String::as_str).collect();
                required.extend(
                    scopes.iter().map(|scope| format!("{scheme}\0{scope}")).chain([scheme.clone()]),
                );
                let scopes = scopes.into_iter().collect::<Vec<_>>().join(", ");
                words.insert(if scopes.is_empty() {
                    scheme
                } else {
                    format!("{scheme} with scopes {scopes}")
                });
            }
            let words = words.into_iter().collect::<Vec<_>>().join(" and ");
            node.value(
                Topic::Authentication,
                Some(if words.is_empty() { NO_CREDENTIALS } else { &words }),
            );
            credentials.push(required);
        }
        if credentials.is_empty() {
            credentials.push(BTreeSet::new());
        }
        node.role = Role::Operation { credentials };
    }
}

fn kind_of(kind: &SchemeKind) -> String {
    use counterpart_model::ApiKeyPlace::{Cookie, Header, Query};
    match kind {
        // OAuth 2 and OpenID Connect have this kind too.
        SchemeKind::Bearer => "Bearer token".to_owned(),
        SchemeKind::Basic => "HTTP Basic".to_owned(),
        SchemeKind::Http(scheme) => format!("HTTP {scheme}"),
        SchemeKind::ApiKey(Query, name) => format!("API key in query parameter `{name}`"),
        SchemeKind::ApiKey(Header, name) => {
            format!("API key in header `{}`", name.to_ascii_lowercase())
        }
        SchemeKind::ApiKey(Cookie, name) => format!("API key in cookie `{name}`"),
        SchemeKind::MutualTls => "mutual TLS".to_owned(),
    }
}
