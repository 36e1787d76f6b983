//! Collects what `walk` finds, and widens the declared schemas by it.
//!
//! This file writes the actions for `null`, values of enums and missing required properties.
//! `wrong_types` and `undeclared` write the others.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diagnostic::Change;
use counterpart_document::load::{Identity, Node};
use counterpart_model::{Literal, Operation};
use counterpart_openapi::{literal, path_string};
use counterpart_values::json;
use counterpart_values::resources::title;
use itertools::Itertools;

use super::action::{Actions, object, text};
use super::keywords::{allows_type, enum_lacks_null};
use super::source::{Dialect, Source, is_within, items};
use super::usage::Usage;
use super::{undeclared, wrong_types};
use crate::listing::listed;

/// More new values than these are likely to be data and not constants.
pub(super) const MAX_VALUES: usize = 16;

#[derive(Debug, Default)]
pub(super) struct Deviations(BTreeMap<(Identity, Kind), Deviation>);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Kind {
    Values,
    Missing,
    Null,
    /// A value that the schema's Rust type can't hold.
    Type(Remedy),
    Undeclared(Remedy),
    /// An object with none of its declared properties, whose names may be data.
    Unrelated,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Remedy {
    Repair,
    /// A tolerant client reads the value as it is.
    Tolerate,
    /// With the reason, as a clause.
    Leave(&'static str),
}

#[derive(Debug)]
struct Deviation {
    /// The first operation in the alphabet that has shown it, so that the order of requests makes
    /// no difference.
    operation: String,
    /// The new values as JSON, or the names of properties or types.
    texts: BTreeSet<String>,
}

impl Deviations {
    /// Records a deviation, and returns its texts.
    pub(super) fn note(
        &mut self,
        schema: Node<'_>,
        kind: Kind,
        operation: &Operation,
    ) -> &mut BTreeSet<String> {
        let operation = title(operation);
        let first = || Deviation { operation: operation.clone(), texts: BTreeSet::new() };
        let deviation = self.0.entry((schema.identity(), kind)).or_insert_with(first);
        if operation < deviation.operation {
            deviation.operation = operation;
        }
        &mut deviation.texts
    }

    /// Whether an action will change a schema, or one that is written inside it.
    pub(super) fn has_any_within(&self, source: &Source<'_>, schema: Node<'_>) -> bool {
        let mut nodes = self.0.keys().filter_map(|(identity, _)| source.node(*identity));
        nodes.any(|node| is_within(node, schema))
    }

    pub(super) fn describe(&self, source: &Source<'_>, actions: &mut Actions) {
        let usage = Usage::new(source);
        let entries = self.0.iter().filter_map(|((identity, kind), deviation)| {
            Some((source.node(*identity)?, *kind, deviation))
        });
        // A union copies its schema, so it precedes the actions for what's inside that schema.
        let (mut unions, others): (Vec<_>, Vec<_>) =
            entries.partition(|(_, kind, _)| *kind == Kind::Type(Remedy::Repair));
        unions.sort_by_key(|(schema, ..)| schema.pointer());

        for (schema, kind, deviation) in unions.into_iter().chain(others) {
            let texts = self.remaining_texts(schema, kind, deviation);
            if texts.is_empty() && !matches!(kind, Kind::Null | Kind::Unrelated) {
                continue;
            }
            let difference = format!("{} responds {}", deviation.operation, kind.phrase(&texts));
            if kind != Kind::Type(Remedy::Tolerate)
                && !actions.can_reach(source, schema, &difference)
            {
                continue;
            }

            let repair = Repair { source, usage: &usage, schema, difference: &difference };
            match kind {
                Kind::Values => allow_values(&repair, &texts, actions),
                Kind::Missing => {
                    let target = required_target(schema, &texts, actions);
                    actions.repair(&target, &difference, Change::Remove);
                }
                // A type that requests use keeps undeclared properties.
                Kind::Unrelated if usage.in_requests.contains(&schema) => {}
                Kind::Unrelated => repair.omit(
                    "it may be a map, whose entries `additionalProperties: true` would keep",
                    actions,
                ),
                Kind::Null if actions.is_moved(schema) => {}
                Kind::Null => allow_null(source, schema, &difference, actions),
                Kind::Type(Remedy::Repair) => {
                    let was_null = self.0.contains_key(&(schema.identity(), Kind::Null));
                    let null = was_null.then_some("null");
                    let names: Vec<&str> = texts.iter().map(String::as_str).chain(null).collect();
                    wrong_types::widen(&repair, &names, actions);
                }
                Kind::Undeclared(Remedy::Repair) => undeclared::declare(&repair, &texts, actions),
                Kind::Type(Remedy::Tolerate) | Kind::Undeclared(Remedy::Tolerate) => {
                    actions.tolerate(&format!("{difference} for `{}`", source.place(schema)));
                }
                Kind::Type(Remedy::Leave(reason)) | Kind::Undeclared(Remedy::Leave(reason)) => {
                    repair.omit(reason, actions);
                }
            }
        }
    }

    /// Settles responses that disagree: one reason to repair a type is enough, and so is one
    /// reason to leave a property undeclared.
    fn remaining_texts(&self, schema: Node<'_>, kind: Kind, own: &Deviation) -> BTreeSet<String> {
        let prevails = |other: Kind| {
            matches!(
                (kind, other),
                (Kind::Type(Remedy::Tolerate | Remedy::Leave(_)), Kind::Type(Remedy::Repair))
                    | (Kind::Undeclared(Remedy::Repair), Kind::Undeclared(Remedy::Leave(_)))
            )
        };
        let rivals =
            self.0.iter().filter(|((at, other), _)| *at == schema.identity() && prevails(*other));
        rivals.fold(own.texts.clone(), |texts, (_, rival)| &texts - &rival.texts)
    }
}

impl Kind {
    /// Completes "`GET /pets` responds".
    fn phrase(self, texts: &BTreeSet<String>) -> String {
        match self {
            Self::Values => "with values that aren't in the enum".to_owned(),
            Self::Missing => format!("without {}", listed(texts)),
            Self::Unrelated => "with an object that has none of its declared properties".to_owned(),
            Self::Null => "with null".to_owned(),
            Self::Type(_) => format!("with a value of type {}", listed(texts)),
            Self::Undeclared(Remedy::Repair) => "with undeclared properties".to_owned(),
            Self::Undeclared(_) => format!("with the undeclared {}", listed(texts)),
        }
    }
}

/// A schema that is about to be changed.
pub(super) struct Repair<'a, 'w> {
    pub(super) source: &'a Source<'w>,
    pub(super) usage: &'a Usage<'w>,
    pub(super) schema: Node<'w>,
    /// A sentence about what the server has done.
    pub(super) difference: &'a str,
}

impl Repair<'_, '_> {
    pub(super) fn omit(&self, reason: &str, actions: &mut Actions) {
        let place = self.source.place(self.schema);
        actions.omit(self.difference, &format!("`{place}` stays as it is, because {reason}"));
    }
}

fn allow_values(repair: &Repair<'_, '_>, values: &BTreeSet<String>, actions: &mut Actions) {
    if values.len() > MAX_VALUES {
        return repair.omit(&format!("it would need more than {MAX_VALUES} new values"), actions);
    }
    let values = values.iter().filter_map(|value| value.parse().ok()).map(json::literal);
    let update = object([("enum", Literal::Array(values.collect()))]);
    actions.update(repair.schema, repair.difference, update);
}

/// Changes the place in which `null` was found, and not a schema to which it refers, since other
/// places use that too.
fn allow_null(source: &Source<'_>, schema: Node<'_>, difference: &str, actions: &mut Actions) {
    let yes = Literal::Boolean(true);
    let (replaced, mut update) = match (source.dialect, schema.get("$ref")) {
        (Dialect::Swagger, _) => (None, vec![("x-nullable", yes)]),
        (Dialect::V3_0, None) => (None, vec![("nullable", yes)]),
        (Dialect::V3_0, Some(reference)) => {
            let parts = Literal::Array(vec![object([("$ref", literal(reference))])]);
            (Some(reference), vec![("nullable", yes), ("allOf", parts)])
        }
        (Dialect::V3_1, _) => {
            let Some(change) = null_as_type(schema) else {
                return actions.omit(
                    difference,
                    &format!("`{}` combines too many keywords", source.place(schema)),
                );
            };
            change
        }
    };
    if enum_lacks_null(schema) {
        update.push(("enum", Literal::Array(vec![Literal::Null])));
    }
    let has_new_type = update.iter().any(|(keyword, _)| *keyword == "type");
    let single_type = schema.get("type").filter(|name| has_new_type && name.as_str().is_some());
    for replaced in single_type.into_iter().chain(replaced) {
        actions.remove(
            &actions.path(replaced),
            "The next action moves this into a schema that allows null",
        );
    }
    actions.update(schema, difference, object(update));
}

/// The keyword that has to be removed, and the keywords to merge into the schema.
type NullEdit<'w> = (Option<Node<'w>>, Vec<(&'static str, Literal)>);

/// In OpenAPI 3.1, each keyword has to allow `null` by itself. An update appends to a list, but a
/// single type has to be removed first.
fn null_as_type(schema: Node<'_>) -> Option<NullEdit<'_>> {
    let null = || object([("type", text("null"))]);
    let mut update = Vec::new();
    match schema.get("type") {
        Some(name) if !allows_type(schema, "null") => {
            let names = name.as_str().into_iter().chain(["null"]);
            update.push(("type", Literal::Array(names.map(text).collect())));
        }
        None if schema.get("properties").is_some() => {
            update.push(("type", Literal::Array(vec![text("object"), text("null")])));
        }
        _ => {}
    }
    let keywords = ["$ref", "allOf", "anyOf", "oneOf", "const"];
    let present: Vec<_> =
        keywords.into_iter().filter_map(|name| Some((name, schema.get(name)?))).collect();
    match present[..] {
        [] => Some((None, update)),
        [(name @ ("anyOf" | "oneOf"), _)] => {
            update.push((name, Literal::Array(vec![null()])));
            Some((None, update))
        }
        // A copy of an inline schema would lack what other actions change in it.
        [(name, moved)]
            if name != "allOf" || moved.items().all(|part| part.get("$ref").is_some()) =>
        {
            update.push(("anyOf", Literal::Array(vec![object([(name, literal(moved))]), null()])));
            Some((Some(moved), update))
        }
        _ => None,
    }
}

/// Selects names in `required`, or the whole list, which must not be empty.
fn required_target(schema: Node<'_>, missing: &BTreeSet<String>, actions: &Actions) -> String {
    let list = format!("{}.required", actions.path(schema));
    if missing.len() == items(schema, "required").len() {
        return list;
    }
    let conditions = missing.iter().map(|name| format!("@ == {}", path_string(name))).join(" || ");
    format!("{list}[?{conditions}]")
}
