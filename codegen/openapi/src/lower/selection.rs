//! Selects a part of the operations of a document.

use super::operation::Site;
use counterpart_diagnostic::nearest_name;
use counterpart_document::load::Node;
use counterpart_model::{Served, wildcard};
use std::collections::BTreeSet;

/// The operations and webhooks with one of the tags, and the named ones, with their callbacks. An
/// empty selection has all.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Selection {
    /// Any tag of an operation counts, not only the first.
    pub tags: Vec<String>,
    /// Values of `operationId`, names of generated methods, or names of webhooks. `*` stands for
    /// any text, unless an operation has exactly that name.
    pub operations: Vec<String>,
}

impl Selection {
    /// Returns true if nothing is selected, so that everything is generated.
    pub fn is_empty(&self) -> bool {
        self.tags.is_empty() && self.operations.is_empty()
    }

    /// Replaces each pattern with the names that it matches. A pattern that matches nothing stays,
    /// so that it's reported as [unknown](Self::unknown).
    pub(super) fn expanded(&self, operations: &[Site<'_>], webhooks: &[Site<'_>]) -> Self {
        let known: BTreeSet<&str> = operations.iter().chain(webhooks).flat_map(names).collect();
        let mut expanded = Vec::new();
        for given in &self.operations {
            let matches = known.iter().filter(|name| wildcard::is_match(given, name));
            let matches: Vec<String> = matches.map(|name| (*name).to_owned()).collect();
            if matches.is_empty() || matches.contains(given) {
                expanded.push(given.clone());
            } else {
                expanded.extend(matches);
            }
        }
        Self { tags: self.tags.clone(), operations: expanded }
    }

    pub(super) fn has_patterns(&self) -> bool {
        self.operations.iter().any(|name| name.contains('*'))
    }

    /// Splits the operations into the selected ones, with all that they need, and the others.
    pub(super) fn split<'a>(&self, sites: Vec<Site<'a>>) -> (Vec<Site<'a>>, Vec<Site<'a>>) {
        let mut selected: BTreeSet<String> = BTreeSet::new();
        let mut waiting: Vec<&Site<'a>> = sites.iter().filter(|site| self.contains(site)).collect();
        while let Some(site) = waiting.pop() {
            if selected.insert(site.names.wire.clone()) {
                waiting.extend(
                    needed(site)
                        .filter_map(|name| sites.iter().find(|other| other.names.wire == name)),
                );
            }
        }
        sites.into_iter().partition(|site| selected.contains(&site.names.wire))
    }

    /// Returns true if a webhook is selected, or an operation that has it as a callback.
    pub(super) fn has_webhook(&self, site: &Site<'_>, selected: &[Site<'_>]) -> bool {
        let mut callers = site.webhook.iter().flat_map(|webhook| &webhook.callers);
        self.contains(site)
            || callers
                .any(|caller| selected.iter().any(|operation| operation.names.wire == *caller))
    }

    /// A message for each tag and name that selects nothing.
    pub(super) fn unknown(&self, operations: &[Site<'_>], webhooks: &[Site<'_>]) -> Vec<String> {
        let sites = operations.iter().chain(webhooks);
        let tags: BTreeSet<&str> = sites.clone().flat_map(tags).collect();
        let operations: BTreeSet<&str> = sites.flat_map(names).collect();
        let mut messages = Vec::new();
        for (kind, given, known) in
            [("tag", &self.tags, tags), ("name", &self.operations, operations)]
        {
            for name in given.iter().filter(|name| !known.contains(name.as_str())) {
                let nearest = nearest_name(name, known.iter().copied());
                let hint =
                    nearest.map(|meant| format!("; did you mean `{meant}`?")).unwrap_or_default();
                let verb = if kind == "name" && name.contains('*') { "matches" } else { "has" };
                messages.push(format!("no operation {verb} the {kind} `{name}`{hint}"));
            }
        }
        messages
    }

    pub(super) fn contains(&self, site: &Site<'_>) -> bool {
        self.is_empty()
            || tags(site).any(|tag| self.tags.iter().any(|given| given == tag))
            || names(site).any(|name| self.operations.iter().any(|given| given == name))
    }
}

fn tags<'s>(site: &'s Site<'_>) -> impl Iterator<Item = &'s str> {
    site.operation.get("tags").into_iter().flat_map(Node::items).filter_map(Node::as_str)
}

fn names<'s>(site: &'s Site<'_>) -> impl Iterator<Item = &'s str> {
    let id = site.operation.get("operationId").and_then(Node::scalar_text);
    let webhook = site.webhook.as_ref().map(|webhook| webhook.name);
    id.into_iter().chain(webhook).chain([site.names.wire.as_str(), site.names.method.as_str()])
}

/// The operation that handles the requests of this one, and the one that reports the progress of
/// its work.
fn needed<'s>(site: &'s Site<'_>) -> impl Iterator<Item = &'s str> {
    let serving = match &site.served {
        Served::By(other) => Some(other.as_str()),
        Served::Itself | Served::Skipped => None,
    };
    serving.into_iter().chain(
        site.operation.at("/x-counterpart/long-running/poll/operation").and_then(Node::as_str),
    )
}
