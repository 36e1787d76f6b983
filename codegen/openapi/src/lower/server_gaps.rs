//! What a server can't do even though its document is valid: send common errors that aren't
//! declared, or use media types that are dropped.

use super::Lowered;
use super::media_type::{Family, essence, family};
use super::overlay;
use counterpart_diagnostic::{Action, Span, Target};
use counterpart_document::load::{Node, Workspace};
use counterpart_model::{Media, Operation, Origin};
use std::collections::{BTreeMap, BTreeSet};

/// The gaps in a generated server, and the changes that would declare its missing errors.
#[derive(Debug, Default)]
pub struct ServerGaps {
    /// The number of operations that need each status, but don't declare it.
    pub statuses: BTreeMap<u16, usize>,
    /// The overlay actions that add those responses.
    pub actions: Vec<Action>,
    /// The operations that an overlay can't reach, with the entries to add to their `responses`.
    pub edits: BTreeMap<Span, Vec<String>>,
    /// The number of request bodies that lose each media type.
    pub request_types: BTreeMap<String, usize>,
    /// The number of responses that lose each media type.
    pub response_types: BTreeMap<String, usize>,
}

impl ServerGaps {
    /// Finds the gaps. `missing` returns the statuses that an operation should declare, with their
    /// descriptions.
    pub fn new(
        lowered: &Lowered<'_>,
        missing: impl Fn(&Operation) -> Vec<(u16, &'static str)>,
    ) -> Self {
        let workspace = lowered.resolver.workspace();
        let mut gaps = Self::default();
        // Operations whose actions only differ in the path share one: `$.paths['/a','/b'].get`.
        let mut paths = BTreeMap::<_, BTreeSet<String>>::new();
        for operation in lowered.contract.operations.iter().filter(|one| one.is_served()) {
            gaps.count_media_types(workspace, operation);

            let mut entries = Vec::new();
            for (status, description) in missing(operation) {
                *gaps.statuses.entry(status).or_default() += 1;
                entries.push(format!("'{status}': {{ description: {description} }}"));
            }
            if entries.is_empty() {
                continue;
            }
            let node = overlay::node_at(workspace, &operation.origin);
            if let Some(target) = node.and_then(|node| overlay::target(workspace, node)) {
                paths.entry((target.steps, entries)).or_default().extend(target.paths);
            } else {
                gaps.edits.insert(operation.origin.span, entries);
            }
        }

        for ((steps, entries), paths) in paths {
            let target = Target { paths: Vec::from_iter(paths), steps };
            let update = format!("{{ responses: {{ {} }} }}", entries.join(", "));
            gaps.actions.push(target.update(&update));
        }
        gaps
    }

    fn count_media_types(&mut self, workspace: &Workspace, operation: &Operation) {
        if let Some(body) = &operation.body {
            let has_form = body.json_form.is_some();
            let has_any_json = body.media.iter().any(|one| one.media_type == "application/*+json");
            for name in dropped(workspace, &body.origin, &body.media) {
                match family(&name) {
                    Family::Form if has_form => {}
                    Family::Json if has_any_json => {}
                    _ => *self.request_types.entry(name).or_default() += 1,
                }
            }
        }

        let successes = operation.responses.iter().map(|one| (&one.origin, one.media.as_slice()));
        let errors = operation.errors.iter().map(|case| (&case.origin, case.kind.media()));
        for (origin, media) in successes.chain(errors).filter(|(_, media)| !media.is_empty()) {
            for name in dropped(workspace, origin, media) {
                *self.response_types.entry(name).or_default() += 1;
            }
        }
    }
}

/// Returns the media types that the document lists for a body, but that aren't `kept`.
fn dropped(workspace: &Workspace, body: &Origin, kept: &[Media]) -> BTreeSet<String> {
    let content = overlay::node_at(workspace, body).and_then(|body| body.get("content"));
    let listed = content.into_iter().flat_map(Node::members).filter_map(|one| essence(one.name));
    let kept: Vec<String> = kept.iter().filter_map(|media| essence(&media.media_type)).collect();
    listed.filter(|name| !kept.contains(name)).collect()
}
