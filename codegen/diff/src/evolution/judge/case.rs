//! A difference with its circumstances, and the verdict on it.

use std::collections::HashMap;

use super::super::compare::Comparison;
use super::super::graph::{Node, NodeId, Role};
use super::super::inclusion::Values;
use super::super::note::{Edit, Flow, Note, Way, Zone};
use super::super::topic::Topic;
use super::super::words::{Difference, Verb};
use super::rules::{self, Pair};
use crate::constraints::Relation;
use crate::verdict::{Breaks, Rule};

pub(super) const BOTH: Breaks = Breaks::CALLERS.and(Breaks::IMPLEMENTATIONS);

/// The verdict on a difference in one direction.
#[derive(Debug, Clone, Copy)]
pub(in super::super) struct Ruling {
    pub rule: &'static Rule,
    pub breaks: Breaks,
    /// The keyword of JSON Schema that changed, if there is one.
    pub keyword: &'static str,
    /// What is proven about the change itself. `None` if it can break a party although the same
    /// values stay valid.
    pub relation: Option<Relation>,
    /// The parties that the rule alone would spare.
    pub by_overlap: Breaks,
}

impl Ruling {
    pub(super) fn new(rule: &'static Rule) -> Self {
        Self { rule, breaks: rule.breaks, keyword: "", relation: None, by_overlap: Breaks::NOTHING }
    }

    pub(super) fn with_proof(self, relation: Relation) -> Self {
        Self { relation: Some(relation), ..self }
    }

    /// For a change that loses data or alters its meaning.
    pub(super) fn regardless_of_values(self) -> Self {
        Self { relation: None, ..self }
    }

    /// For a change of the valid values. In a variant that overlaps others, it breaks both parties.
    pub(super) fn among_variants(self, flow: Flow) -> Self {
        if !flow.is_ambiguous {
            return self;
        }
        Self { breaks: self.breaks.and(BOTH), by_overlap: BOTH.without(self.breaks), ..self }
    }

    /// Adds parties if a condition holds.
    pub(super) fn also(self, parties: Breaks, holds: bool) -> Self {
        if holds { Self { breaks: self.breaks.and(parties), ..self } } else { self }
    }
}

/// Judges differences. Many operations reach the same difference in the same way, so verdicts are
/// kept.
#[derive(Debug, Default)]
pub(in super::super) struct Judge {
    known: HashMap<(usize, Flow, bool), Option<Ruling>>,
}

impl Judge {
    /// The verdict on a note that `operation` reaches by `flow`. `None` if it has no effect in this
    /// direction.
    pub(in super::super) fn ruling(
        &mut self,
        comparison: &Comparison<'_>,
        note: &Note,
        flow: Flow,
        operation: &Node,
    ) -> Option<Ruling> {
        let is_webhook = operation.has(Topic::Webhook);
        *self.known.entry((note.number, flow, is_webhook)).or_insert_with(|| {
            let [old, new] = note.nodes.map(|node| comparison.graph.node(node));
            Case { comparison, values: Values::new(comparison), note, old, new, flow, is_webhook }
                .ruling()
        })
    }
}

pub(super) struct Case<'c> {
    pub comparison: &'c Comparison<'c>,
    pub values: Values<'c>,
    pub note: &'c Note,
    pub old: &'c Node,
    pub new: &'c Node,
    pub flow: Flow,
    pub is_webhook: bool,
}

impl<'c> Case<'c> {
    fn ruling(&self) -> Option<Ruling> {
        let is_about_operation = matches!(
            self.new.role,
            Role::Operation { .. } | Role::Document | Role::Scheme | Role::Event
        );
        let ruling = match (&self.note.edit, self.flow.zone) {
            (Edit::Unknown, _) => Some(Ruling::new(&rules::NOT_JUDGED)),
            (Edit::Remark(remark), _) => Some(Ruling::new(remark_rule(remark))),
            (Edit::Part { node, verb, .. }, _)
                if matches!(self.new.role, Role::Operation { .. } | Role::Document) =>
            {
                self.operation_part(*node, *verb)
            }
            (_, Zone::Audit) => Some(Ruling::new(&rules::POLICY_CHANGED)),
            (_, Zone::Protocol) => Some(Ruling::new(&rules::PROTOCOL_CHANGED)),
            (Edit::Codes { response, problems, verb }, _) => {
                Some(self.codes(*response, problems, *verb))
            }
            (Edit::Fact(fact), _) if is_about_operation => self.operation_fact(fact),
            (Edit::Fact(fact), _) => self.value_fact(fact),
            (Edit::Part { part, node, verb }, _) => self.value_part(part, *node, *verb),
            (Edit::Replaced, _) => Some(self.replacement()),
            (Edit::Condition(keyword), _) => {
                Some(Ruling { keyword, ..self.pair(&rules::CONSTRAINT_CHANGED) })
            }
            (Edit::VariantsMoved, _) => Some(Ruling::new(&rules::RUST_TYPE_CHANGED)),
        };
        // The comparison makes no note of a Rust type that changes together with a fact.
        let is_retyped = matches!(self.note.edit, Edit::Fact(_))
            && !is_about_operation
            && self.differs_in_rust();
        let ruling =
            ruling.or_else(|| is_retyped.then(|| Ruling::new(&rules::RUST_TYPE_CHANGED)))?;
        let ruling = ruling.also(Breaks::RUST_NAMES, is_retyped);
        if self.is_unsent() && !matches!(self.note.edit, Edit::Remark(_)) {
            return ruling
                .breaks
                .intersects(Breaks::RUST_NAMES)
                .then(|| Ruling::new(&rules::RUST_TYPE_CHANGED));
        }
        Some(self.by_values(ruling))
    }

    fn by_values(&self, ruling: Ruling) -> Ruling {
        let Some(proof) = ruling.relation else { return ruling };
        let relation = self.flow.with_proof(proof).relation;
        Ruling {
            breaks: ruling.breaks.without(relation.spares(self.sender(), self.receiver())),
            ..ruling
        }
    }

    pub(super) fn node(&self, id: NodeId) -> &'c Node {
        self.comparison.graph.node(id)
    }

    /// Returns true if callers send the value: in the request of an operation, or in the response
    /// to a webhook.
    pub(super) fn is_from_callers(&self) -> bool {
        self.flow.way.is_some_and(|way| (way == Way::Request) != self.is_webhook)
    }

    /// Returns true if `readOnly` and `writeOnly` have the meaning that they have in requests.
    /// Webhooks use the types of responses.
    pub(super) fn is_input(&self) -> bool {
        self.flow.way == Some(Way::Request) && !self.is_webhook
    }

    /// The party that breaks if fewer values are valid.
    pub(super) fn sender(&self) -> Breaks {
        if self.is_from_callers() { Breaks::CALLERS } else { Breaks::IMPLEMENTATIONS }
    }

    /// The party that breaks if more values are valid.
    pub(super) fn receiver(&self) -> Breaks {
        if self.is_from_callers() { Breaks::IMPLEMENTATIONS } else { Breaks::CALLERS }
    }

    /// Applies a rule for values. The message decides the id, and its sender the verdict.
    pub(super) fn plain_pair(&self, pair: &'static Pair) -> Ruling {
        let rule = if self.flow.way == Some(Way::Request) { &pair.request } else { &pair.response };
        let breaks =
            if self.is_from_callers() { pair.request.breaks } else { pair.response.breaks };
        Ruling { breaks, keyword: pair.keyword, ..Ruling::new(rule) }
    }

    /// Like [`plain_pair`](Self::plain_pair), for a change of the valid values. Such a change can
    /// move a value into or out of a second variant of `oneOf`.
    pub(super) fn pair(&self, pair: &'static Pair) -> Ruling {
        self.plain_pair(pair).among_variants(self.flow).with_proof(Relation::Unknown)
    }

    /// Applies a rule whose verdict assumes that callers send the request.
    pub(super) fn directed(&self, rule: &'static Rule) -> Ruling {
        if !self.is_webhook {
            return Ruling::new(rule);
        }
        Ruling { breaks: Breaks::NOTHING, ..Ruling::new(rule) }
            .also(Breaks::CALLERS, rule.breaks.intersects(Breaks::IMPLEMENTATIONS))
            .also(Breaks::IMPLEMENTATIONS, rule.breaks.intersects(Breaks::CALLERS))
            .also(Breaks::RUST_NAMES, rule.breaks.intersects(Breaks::RUST_NAMES))
    }

    /// Applies a rule for a new name, which may lead to the same name in Rust.
    pub(super) fn renaming(&self, rule: &'static Rule) -> Ruling {
        // The graph for the compiler's check has no names in Rust.
        let is_same = self.new.remarks.contains_key(&Topic::RustName) && !self.differs_in_rust();
        Ruling { breaks: Breaks::NOTHING, ..Ruling::new(rule) }.also(rule.breaks, !is_same)
    }

    fn differs_in_rust(&self) -> bool {
        [Topic::RustName, Topic::RustType]
            .into_iter()
            .any(|topic| self.old.remarks.get(&topic) != self.new.remarks.get(&topic))
    }

    fn is_unsent(&self) -> bool {
        match self.flow.way {
            Some(Way::Request) if self.is_input() => self.flow.is_read_only,
            _ => self.flow.is_write_only && !self.is_from_callers(),
        }
    }
}

fn remark_rule(remark: &Difference) -> &'static Rule {
    match (&remark.topic, remark.verb) {
        (Topic::Deprecated, Verb::Added) => &rules::DEPRECATED,
        (Topic::Deprecated, _) => &rules::UNDEPRECATED,
        (Topic::RustType, _) | (_, Verb::Added | Verb::Removed) => &rules::RUST_TYPE_CHANGED,
        (_, Verb::Changed) => &rules::RUST_NAME_CHANGED,
    }
}
