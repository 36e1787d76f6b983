//! Verdicts on the changes between two OpenAPI documents.
//!
//! A schema that accepts fewer values breaks the party that sends them, and one that accepts more
//! breaks the party that receives them. Callers send requests and responses to webhooks;
//! implementations send everything else. A change that cannot be shown to be one or the other
//! breaks both.
//!
//! The rule of a change follows from the edit, and with it the id that users store. The verdict
//! then spares a party if the values of the schema as a whole are proven to stay valid for it.
//!
//! Two assumptions keep ordinary additions from being breaking changes: senders do not use
//! properties that the schema does not mention, and they do not send `readOnly` or `writeOnly`
//! properties in the wrong direction.
//!
//! `rules.rs` lists each rule and whom it breaks. `keywords.rs`, `structure.rs` and `operation.rs`
//! choose the rule for an edit.

mod case;
mod findings;
mod id;
mod keywords;
mod listed;
mod operation;
mod rules;
mod structure;
mod uncompared;

use std::collections::HashSet;

use counterpart_diagnostic::Span;
use counterpart_model::{Contract, Remainder};

use super::compare::{Comparison, QueryNames};
use super::diff::{moved, pair_operations};
use super::graph::{Graph, NodeId, Part};
use super::meaning::{self, Meaning, Operation, Schemes};
use super::note::{Edit, Flow, Note};
use super::topic::Topic;
use super::words::Verb;
use crate::verdict::{NotCompared, Position, Report, Side};
pub(super) use case::Judge;
use case::Ruling;
use findings::{Findings, Subject, scope};
use id::WholeEdit;
pub use rules::{DIRECTION_RULES, PRESENCE_RULES, rules};

/// One version of an OpenAPI document.
#[derive(Debug, Clone, Copy)]
pub struct Document<'d> {
    pub contract: &'d Contract,
    pub remainder: &'d Remainder,
}

/// Finds and judges the changes between two versions of a document.
pub fn judge(old: Document<'_>, new: Document<'_>) -> Report {
    judge_by(QueryNames::Sent, old, new)
}

fn judge_by(query_names: QueryNames, old: Document<'_>, new: Document<'_>) -> Report {
    let schemes = Schemes::new([old.contract, new.contract]);
    let mut graph = Graph::default();
    let [(before, old_catalog), (after, new_catalog)] = [old, new]
        .map(|side| meaning::add_for_verdicts(side.contract, side.remainder, &schemes, &mut graph));
    let common = before.components.intersection(&after.components).copied().collect();
    let mut trial = Trial {
        comparison: Comparison::new(&graph, common),
        old_remainder: old.remainder,
        judge: Judge::default(),
        findings: Findings::default(),
        covered: Covered::default(),
    };
    trial.comparison.query_names = query_names;
    trial.document([before.outside, after.outside]);
    trial.operations(&before, &after);
    trial.catalog([old_catalog, new_catalog], &moved_schemas(old.contract, new.contract));

    let mut report = trial.findings.into_report();
    if trial.comparison.has_regrouping {
        report.ungrouped = Some(Box::new(judge_by(QueryNames::Declared, old, new)));
    }
    let operations = before.operations.iter().chain(&after.operations);
    report.scopes =
        operations.map(|operation| scope(graph.node(operation.node), old.remainder)).collect();
    for (side, document) in [(Side::Old, old), (Side::New, new)] {
        let gaps = document.remainder.gaps.iter();
        let gaps =
            gaps.map(|(span, message)| (message.clone(), Some(Position { side, span: *span })));
        report
            .not_compared
            .extend(gaps.map(|(sentence, position)| NotCompared { sentence, position }));
    }
    uncompared::add(&mut report, [old, new]);
    report
}

/// The positions of the old schemas whose Rust types the new version takes from other files.
fn moved_schemas(old: &Contract, new: &Contract) -> HashSet<Span> {
    let [old_requests, new_requests] = [old, new].map(|contract| contract.types.request_types());
    let root = new.origin.span.source;
    let elsewhere: HashSet<_> = (new.types.iter())
        .filter(|(_, definition)| definition.origin.span.source != root)
        .map(|(id, definition)| (&definition.name.rust, new_requests.get(&id)))
        .collect();

    (old.types.iter())
        .filter(|(id, definition)| {
            elsewhere.contains(&(&definition.name.rust, old_requests.get(id)))
        })
        .map(|(_, definition)| definition.origin.span)
        .collect()
}

struct Trial<'g> {
    comparison: Comparison<'g>,
    old_remainder: &'g Remainder,
    judge: Judge,
    findings: Findings,
    covered: Covered,
}

/// The differences that operations reach. The list of all schemas does not repeat them.
#[derive(Default)]
struct Covered {
    notes: HashSet<usize>,
    /// Schemas of the old version that were replaced or renamed.
    schemas: HashSet<NodeId>,
}

impl Trial<'_> {
    fn document(&mut self, [old, new]: [NodeId; 2]) {
        let site = self.comparison.operation(old, new);
        let node = self.comparison.graph.node(new);
        for note in &site.notes {
            if let Some(ruling) =
                self.judge.ruling(&self.comparison, note, note.location.flow, node)
            {
                self.findings.add_note(self.comparison.graph, note, Flow::default(), ruling, None);
            }
        }
    }

    fn operations(&mut self, old: &Meaning<'_>, new: &Meaning<'_>) {
        let graph = self.comparison.graph;
        let pairing = pair_operations(graph, old, new);
        for indices in pairing.pairs {
            if let (Some(old), Some(new)) =
                (old.operations.get(indices[0]), new.operations.get(indices[1]))
            {
                self.operation(old, new, indices);
            }
        }
        let gone = pairing.gone.iter().filter_map(|at| Some((old.operations.get(*at)?, Side::Old)));
        for (operation, side) in gone
            .chain(pairing.come.iter().filter_map(|at| Some((new.operations.get(*at)?, Side::New))))
        {
            let (rule, edit) = match (graph.node(operation.node).has(Topic::Webhook), side) {
                (false, Side::Old) => (&rules::OPERATION_REMOVED, WholeEdit::Removed),
                (false, Side::New) => (&rules::OPERATION_ADDED, WholeEdit::Added),
                (true, Side::Old) => (&rules::WEBHOOK_REMOVED, WholeEdit::Removed),
                (true, Side::New) => (&rules::WEBHOOK_ADDED, WholeEdit::Added),
            };
            let subject = Subject::new(
                graph,
                operation,
                None,
                scope(graph.node(operation.node), self.old_remainder),
            );
            self.findings.add_whole(rule, &subject, side, edit);
        }
    }

    fn operation(&mut self, old: &Operation<'_>, new: &Operation<'_>, indices: [usize; 2]) {
        let graph = self.comparison.graph;
        let node = graph.node(new.node);
        let indices = (!node.has(Topic::Webhook)).then_some(indices);
        let subject =
            Subject::new(graph, new, indices, scope(graph.node(old.node), self.old_remainder));
        if let Some((from, to)) = moved(old, new) {
            let edit = WholeEdit::Moved(from, to);
            self.findings.add_whole(&rules::OPERATION_MOVED, &subject, Side::New, edit);
        }
        let site = self.comparison.operation(old.node, new.node);
        for (flow, note) in self.comparison.reached(&site) {
            self.covered.add(note);
            if let Some(ruling) = self.judge.ruling(&self.comparison, note, flow, node) {
                self.findings.add_note(graph, note, flow, ruling, Some(&subject));
            }
        }
    }

    /// Adds the changes of schemas under `components` that no operation reached.
    fn catalog(&mut self, [old, new]: [NodeId; 2], in_other_files: &HashSet<Span>) {
        let site = self.comparison.operation(old, new);
        let graph = self.comparison.graph;
        let notes = self.comparison.reached(&site);
        for (_, note) in
            notes.into_iter().filter(|(_, note)| !self.covered.notes.contains(&note.number))
        {
            let is_covered = |schema: Option<NodeId>| {
                schema.is_some_and(|schema| self.covered.schemas.contains(&schema))
            };
            let rule = match &note.edit {
                Edit::Part { verb: Verb::Added, .. } if note.nodes[0] == old => continue,
                Edit::Part { node, .. } if note.nodes[0] == old => {
                    let removed = graph.node(*node);
                    let is_moved = removed.origin.is_some_and(|old| in_other_files.contains(&old));
                    if is_moved || is_covered(removed.first(&Part::Schema)) {
                        continue;
                    }
                    &rules::SCHEMA_REMOVED
                }
                Edit::Replaced if is_covered(Some(note.nodes[0])) => continue,
                Edit::Remark(remark) if remark.verb == Verb::Changed => &rules::RUST_NAME_CHANGED,
                _ => &rules::UNUSED_SCHEMA_CHANGED,
            };
            self.findings.add_note(graph, note, Flow::default(), Ruling::new(rule), None);
        }
    }
}

impl Covered {
    fn add(&mut self, note: &Note) {
        self.notes.insert(note.number);
        let is_rename =
            matches!(&note.edit, Edit::Remark(remark) if remark.topic == Topic::RustName);
        if is_rename || matches!(note.edit, Edit::Replaced) {
            self.schemas.insert(note.nodes[0]);
        }
    }
}
