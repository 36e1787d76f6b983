//! Names the operations and bodies that are skipped, and finds their diagnostics.
//!
//! A diagnostic does not know what it costs. A broken reference or a security scheme is reported
//! once for all operations, and a media type only matters if no other one remains. So lowering
//! records the positions at which it gives up, and they are matched with diagnostics at the end.

use super::context::Lowering;
use super::operation::Site;
use super::overlay;
use super::path_item::declared_operations;
use counterpart_diagnostic::{
    Action, Diagnostic, Diagnostics, ErrorFor, LossKind, Severity, Span, Target, codes,
};
use counterpart_document::load::place::ADDITIONAL_OPERATIONS;
use counterpart_document::load::{Node, Workspace};
use counterpart_document::resolve::{Position, Resolver};
use std::collections::{HashMap, HashSet};

/// What lowering has skipped so far.
#[derive(Default)]
pub(super) struct Skipped<'a> {
    /// The positions at which the present operation has failed.
    pub(super) causes: Vec<Span>,
    /// The current operation's ignored `Authorization` parameter, with its diagnostic.
    pub(super) authorization: Option<(Node<'a>, Diagnostic)>,
    /// The names of the `readOnly` parts in requests, each with its multipart body's schema.
    pub(super) read_only_parts: Vec<(Node<'a>, &'a str)>,
    /// Repairs for the diagnostics at these positions.
    pub(super) repairs: HashMap<Span, Repair>,
    parts: Vec<(LossKind, String, Vec<Span>)>,
}

/// An advice, and the actions of an overlay that carry it out.
pub(super) type Repair = (&'static str, Vec<Action>);

impl Skipped<'_> {
    /// Records a part that is lost because of the diagnostics at these positions.
    pub(super) fn add(&mut self, kind: LossKind, name: String, causes: Vec<Span>) {
        self.parts.push((kind, name, causes));
    }

    /// Adds the repairs to the diagnostics, and marks the losses.
    pub(super) fn report(mut self, resolver: &Resolver<'_>, diagnostics: &mut Diagnostics) {
        // With a similar name, or in a missing file, the real target is the better repair.
        let dangling = diagnostics.iter().filter(|found| found.code == codes::resolve::DANGLING);
        let labels = dangling.filter(|found| found.help.is_none()).flat_map(|found| &found.labels);
        let places: HashSet<Span> = labels.map(|label| label.span).collect();
        for (reference, position) in resolver.broken_references() {
            if places.contains(&reference.span()) {
                let actions = without_target(resolver.workspace(), reference, position);
                self.repairs.insert(
                    reference.span(),
                    ("define the missing target, or accept any content", actions),
                );
            }
        }
        diagnostics.amend(|found| self.repaired(found));

        let mut by_place: HashMap<Span, Diagnostic> = HashMap::new();
        for found in diagnostics.iter().filter(|found| can_skip(found)) {
            for label in &found.labels {
                by_place.entry(label.span).or_insert_with(|| found.clone());
            }
        }
        for (kind, name, places) in self.parts {
            let causes: Vec<_> = places.iter().filter_map(|at| by_place.get(at)).collect();
            if causes.is_empty() {
                diagnostics.mark_loss(kind, name.clone(), None);
            }
            for cause in causes {
                diagnostics.mark_loss(kind, name.clone(), Some(cause.clone()));
            }
        }
    }

    fn repaired(&self, found: &Diagnostic) -> Option<Diagnostic> {
        let (advice, actions) = self.repairs.get(&found.labels.first()?.span)?;
        let applies = found.severity == Severity::Skipped && !actions.is_empty();
        applies.then(|| found.clone().help_with_actions(advice, actions))
    }
}

/// Turns each broken reference to one of a document's own schemas into a warning. A tolerant client
/// only loses that schema's type, and its user can't correct the document.
pub(super) fn tolerate_missing_schemas(resolver: &Resolver<'_>, diagnostics: &mut Diagnostics) {
    let broken = resolver.broken_references().into_iter();
    let schemas = broken.filter(|(_, position)| *position == Position::Schema);
    let targets: HashMap<Span, &str> = schemas
        .filter_map(|(text, _)| {
            Some((text.span(), text.as_str().filter(|to| to.starts_with('#'))?))
        })
        .collect();
    let target = |found: &Diagnostic| {
        let label = found.labels.first().filter(|_| found.code == codes::resolve::DANGLING)?;
        targets.get(&label.span).copied()
    };

    diagnostics.amend(|found| {
        let warning =
            target(found).map(|_| Diagnostic { severity: Severity::Warning, ..found.clone() });
        Some(warning?.error_for(ErrorFor::OwnersUnlessAccepted))
    });
    let lost: Vec<_> =
        diagnostics.iter().filter_map(|one| Some((target(one)?, one.clone()))).collect();
    for (target, cause) in lost {
        diagnostics.mark_loss(LossKind::Schema, target.to_owned(), Some(cause));
    }
}

/// Records the operations that were never lowered, since their path or method is not supported.
pub(super) fn add_unread_operations<'a>(lowering: &mut Lowering<'a>, read: &[Site<'a>]) {
    let read: HashSet<_> = read.iter().map(|site| (site.path, site.operation.identity())).collect();
    let root = lowering.root;
    for section in ["paths", "x-ms-paths"].into_iter().filter_map(|name| root.get(name)) {
        for path in section.members().filter(|path| !path.name.starts_with("x-")) {
            let ignored = &mut Diagnostics::default();
            let Some(item) = lowering.silent.follow(path.value, Position::PathItem, ignored) else {
                if !lowering.is_unused_and_broken(path.value) {
                    let cause = lowering.silent.broken_link(path.value).map(Node::span);
                    let name = path.name.to_owned();
                    lowering.skipped.add(LossKind::Operation, name, Vec::from_iter(cause));
                }
                continue;
            };

            for (method, value) in item.siblings().chain([item.node]).flat_map(declared_operations)
            {
                let target = lowering.silent.follow(value, Position::Object, ignored);
                let node = target.map_or(value, |target| target.node);
                if read.contains(&(path.name, node.identity())) {
                    continue;
                }
                let name = operation_name(node, &method, path.name);
                let own = lowering.silent.broken_link(node).unwrap_or(node).span();
                let list = value.parent().filter(|list| {
                    method != "QUERY"
                        && list.key().is_some_and(|key| ADDITIONAL_OPERATIONS.contains(&key))
                });
                let causes =
                    vec![own, list.unwrap_or(value).place(), path.name_span, section.place()];
                lowering.skipped.add(LossKind::Operation, name, causes);
            }
        }
    }
}

/// The `operationId`, or else the method and the path.
pub(super) fn operation_name(operation: Node<'_>, method: &str, path: &str) -> String {
    match operation.get("operationId").and_then(Node::scalar_text) {
        Some(id) if !id.is_empty() => id.to_owned(),
        _ => format!("{} {path}", method.to_uppercase()),
    }
}

fn can_skip(found: &Diagnostic) -> bool {
    found.severity == Severity::Skipped
        || [codes::operation::WRONG_TYPE, codes::load::NOT_CONVERTED].contains(&found.code)
}

/// The actions that replace a broken reference with something that accepts any content. They
/// apply to all references with that target, of which a document can have hundreds.
fn without_target(workspace: &Workspace, reference: Node<'_>, position: Position) -> Vec<Action> {
    let is_in_root = reference.source() == workspace.root().source();
    let Some(target) = reference.as_str().filter(|_| is_in_root) else { return Vec::new() };
    let all = Target::new(&format!("..[?@['$ref'] == {}]", overlay::quoted(target)));
    let removal = all.join("['$ref']").remove();

    let object = reference.parent();
    let list = object.and_then(Node::parent);
    let replacement = match (list.and_then(Node::key), object.and_then(Node::key)) {
        _ if position == Position::Schema => return vec![removal],
        (Some("responses"), _) => overlay::any_response(workspace),
        (Some("requestBodies"), _) | (_, Some("requestBody")) => {
            format!("{{ content: {} }}", overlay::ANY_CONTENT)
        }
        _ => return Vec::new(),
    };
    vec![all.update(&replacement), removal]
}
