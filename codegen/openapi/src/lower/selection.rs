//! Selects a part of the operations of a document.

use super::context::Lowering;
use super::operation::{Site, unknown_preferred_path};
use crate::expand::Exclusion;
use counterpart_diagnostic::nearest_name;
use counterpart_document::load::Node;
use counterpart_model::{Served, wildcard};
use std::collections::BTreeSet;

/// The operations and webhooks with one of the tags, and the named ones, with their callbacks. An
/// empty selection has all.
///
/// An entry that starts with `!` excludes its matches instead, unless it matches as it's written.
/// With only exclusions, everything else is selected.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Selection {
    /// Any tag of an operation counts, not only the first.
    pub tags: Vec<String>,
    /// Values of `operationId`, names of generated methods, or names of webhooks. `*` stands for
    /// any text, unless an operation has exactly that name.
    pub operations: Vec<String>,
    /// The exclusions without their `!`. Only [`expanded`](Self::expanded) can tell them apart.
    excluded: Option<Box<Self>>,
}

/// The result of applying a [`Selection`] to a document.
pub(super) struct Selected<'s, 'a> {
    pub(super) operations: Vec<Site<'a>>,
    /// The operations that aren't selected.
    pub(super) others: Vec<Site<'a>>,
    pub(super) webhooks: Vec<&'s Site<'a>>,
    pub(super) exclusion: Option<Exclusion>,
    /// Messages about options that match nothing, or that leave nothing to generate.
    pub(super) errors: Vec<String>,
}

/// Applies the selection in the options, which must already be [expanded](Selection::expanded).
pub(super) fn apply<'s, 'a>(
    lowering: &Lowering<'a>,
    operations: Vec<Site<'a>>,
    webhooks: &'s [Site<'a>],
) -> Selected<'s, 'a> {
    let selection = &lowering.options.selection;
    let mut errors = selection.unknown(&operations, webhooks);
    errors.extend(unknown_preferred_path(&lowering.options, &operations));

    let exclusion = selection.exclusion(webhooks);
    let (operations, others) = selection.split(operations);
    let webhooks: Vec<_> =
        webhooks.iter().filter(|site| selection.has_webhook(site, &operations)).collect();

    let is_nothing_left = operations.is_empty() && webhooks.is_empty();
    if is_nothing_left && selection.has_exclusions() && errors.is_empty() {
        errors.push("every selected operation is also excluded".to_owned());
    }
    Selected { operations, others, webhooks, exclusion, errors }
}

impl Selection {
    pub(super) fn new(tags: Vec<String>, operations: Vec<String>) -> Self {
        Self { tags, operations, excluded: None }
    }

    /// Returns true if nothing is selected or excluded, so that everything is generated.
    pub fn is_empty(&self) -> bool {
        self.starts_with_all() && !self.has_exclusions()
    }

    /// Separates the exclusions, and replaces each pattern with the names that it matches. A
    /// pattern that matches nothing stays, so that it's reported as [unknown](Self::unknown).
    pub(super) fn expanded(&self, operations: &[Site<'_>], webhooks: &[Site<'_>]) -> Self {
        let sites = operations.iter().chain(webhooks);
        let known_tags: BTreeSet<&str> = sites.clone().flat_map(tags).collect();
        let known: BTreeSet<&str> = sites.flat_map(names).collect();

        let (mut selected, mut excluded) = (Self::default(), Self::default());
        for given in &self.tags {
            match given.strip_prefix('!').filter(|_| !known_tags.contains(given.as_str())) {
                Some(tag) => excluded.tags.push(tag.to_owned()),
                None => selected.tags.push(given.clone()),
            }
        }
        for given in &self.operations {
            let is_known = known.iter().any(|name| wildcard::is_match(given, name));
            match given.strip_prefix('!').filter(|_| !is_known) {
                Some(pattern) => excluded.operations.extend(expand(pattern, &known)),
                None => selected.operations.extend(expand(given, &known)),
            }
        }
        selected.excluded = (!excluded.is_empty()).then(|| Box::new(excluded));
        selected
    }

    fn has_exclusions(&self) -> bool {
        self.excluded.is_some()
    }

    pub(super) fn has_patterns(&self) -> bool {
        self.operations.iter().any(|name| name.contains('*'))
    }

    /// Splits the operations into the selected ones, with all that they need, and the others.
    fn split<'a>(&self, sites: Vec<Site<'a>>) -> (Vec<Site<'a>>, Vec<Site<'a>>) {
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
    fn has_webhook(&self, site: &Site<'_>, selected: &[Site<'_>]) -> bool {
        let callers = site.webhook.as_ref().map_or(&[][..], |webhook| &webhook.callers);
        if callers.is_empty() {
            return self.contains(site);
        }
        let is_called = selected.iter().any(|operation| callers.contains(&operation.names.wire));
        (is_called || self.lists(site)) && !self.excludes(site)
    }

    /// Describes the webhooks and callbacks that the expanded document must omit.
    fn exclusion(&self, webhooks: &[Site<'_>]) -> Option<Exclusion> {
        let excluded = self.excluded.as_ref()?;
        let mut exclusion = Exclusion {
            tags: excluded.tags.clone(),
            names: excluded.operations.clone(),
            webhooks: Vec::new(),
        };
        for site in webhooks {
            let Some(webhook) = &site.webhook else { continue };
            if webhook.callers.is_empty() && !self.contains(site) {
                exclusion.webhooks.push((webhook.name.to_owned(), site.method));
            } else if excluded.names(site) {
                // It may have been named by its Rust method, which the document doesn't have.
                let id = site.operation.get("operationId").and_then(Node::scalar_text);
                exclusion.names.push(id.unwrap_or(webhook.name).to_owned());
            }
        }
        Some(exclusion)
    }

    /// A message for each tag and name that selects nothing.
    pub(super) fn unknown(&self, operations: &[Site<'_>], webhooks: &[Site<'_>]) -> Vec<String> {
        let sites = operations.iter().chain(webhooks);
        let tags: BTreeSet<&str> = sites.clone().flat_map(tags).collect();
        let names: BTreeSet<&str> = sites.flat_map(names).collect();
        let mut messages = Vec::new();
        for (kind, given, known) in [("tag", &self.tags, tags), ("name", &self.operations, names)] {
            for name in given.iter().filter(|name| !known.contains(name.as_str())) {
                let nearest = nearest_name(name, known.iter().copied());
                let hint = nearest.map_or_default(|meant| format!("; did you mean `{meant}`?"));
                let verb = if kind == "name" && name.contains('*') { "matches" } else { "has" };
                messages.push(format!("no operation {verb} the {kind} `{name}`{hint}"));
            }
        }
        let excluded = self.excluded.iter().flat_map(|all| all.unknown(operations, webhooks));
        messages.extend(excluded.map(|message| format!("nothing to exclude: {message}")));
        messages
    }

    pub(super) fn contains(&self, site: &Site<'_>) -> bool {
        (self.starts_with_all() || self.lists(site)) && !self.excludes(site)
    }

    fn starts_with_all(&self) -> bool {
        self.tags.is_empty() && self.operations.is_empty()
    }

    fn lists(&self, site: &Site<'_>) -> bool {
        tags(site).any(|tag| self.tags.iter().any(|given| given == tag)) || self.names(site)
    }

    fn names(&self, site: &Site<'_>) -> bool {
        names(site).any(|name| self.operations.iter().any(|given| given == name))
    }

    fn excludes(&self, site: &Site<'_>) -> bool {
        self.excluded.as_ref().is_some_and(|excluded| excluded.lists(site))
    }
}

/// Returns the names that a pattern matches. A pattern stands for itself if it's a name, or if it
/// matches nothing.
fn expand(pattern: &str, known: &BTreeSet<&str>) -> Vec<String> {
    let matches = known.iter().filter(|name| wildcard::is_match(pattern, name));
    let matches: Vec<String> = matches.map(|name| (*name).to_owned()).collect();
    if matches.is_empty() || known.contains(pattern) { vec![pattern.to_owned()] } else { matches }
}

fn tags<'s>(site: &'s Site<'_>) -> impl Iterator<Item = &'s str> {
    site.operation.items_of("tags").filter_map(Node::as_str)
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
        Served::Itself => None,
    };
    serving.into_iter().chain(
        site.operation.at("/x-counterpart/long-running/poll/operation").and_then(Node::as_str),
    )
}
