//! Finds what a schema declares, but its type does not hold.
//!
//! Keywords such as `then` become checks, and add nothing to a type. A property that only they
//! declare would be checked and then dropped, so it gets an untyped field. Where that isn't
//! possible, the user gets a diagnostic with the change that leads to the right type.
//!
//! Lowering records the keywords that become checks. They are compared with the types at the end,
//! since the type of a reference may be lowered later.

// How the files fit together:
//
// This file records the keywords, runs these comparisons and reports their results:
//
// - `properties.rs` finds properties that only a keyword such as `then` or `dependentSchemas`
//   declares, and `fields.rs` gives them fields.
// - `one_way.rs` finds a `readOnly` or `writeOnly` that has no effect.
// - `responses.rs` finds response types that drop a `writeOnly` property which the server probably
//   sends, or that require `@odata.type`, which servers usually omit.
//
// `holder.rs` lists the structs, maps and arrays behind a type's aliases and unions.

mod fields;
mod holder;
mod one_way;
mod properties;
mod responses;

use super::reading::facts::{All, Facts};
use super::reading::keywords::Keyword;
use super::shapes::shape::Form;
use super::{SchemaReader, Schemas, origin};
use counterpart_diagnostic::{Action, Diagnostic, ErrorFor, LossKind, Span};
use counterpart_document::load::Node;
use counterpart_model::{Additional, Direction, Object, Origin, Shape, Type, Types};
use fields::NewFields;
use one_way::IgnoredKeyword;
use std::collections::HashMap;

/// The declarations that are still to be compared with types.
#[derive(Default)]
pub(super) struct Declarations<'a> {
    checked: Vec<Checked<'a>>,
    /// The schemas of each property that may have `readOnly` or `writeOnly` in a place where it has
    /// no effect, by the position of the property.
    one_way: HashMap<Span, All<'a>>,
    /// The `writeOnly` properties that are not marked as secrets, by their position.
    write_only: HashMap<Span, WriteOnly<'a>>,
    /// The schemas of responses, with their types.
    pub(super) responses: Vec<(Node<'a>, Type)>,
}

/// Keywords that a type was not made from, although they apply to its values.
struct Checked<'a> {
    keywords: Facts<'a>,
    shape: Shape,
    origin: Origin,
    /// Properties that are held outside of the shape.
    held: Vec<String>,
    /// For a multipart body, the actions of an overlay that list its other parts.
    listing: Option<Vec<Action>>,
}

struct WriteOnly<'a> {
    property: Node<'a>,
    /// False if the keyword is in another schema, which other properties may share.
    is_own: bool,
}

/// A warning, and the names of what is lost.
struct Lost {
    kind: LossKind,
    names: Vec<String>,
    diagnostic: Diagnostic,
}

/// The result of the comparison.
pub(super) struct Unheld {
    lost: Vec<Lost>,
    keywords: Vec<IgnoredKeyword>,
    fields: Vec<NewFields>,
}

impl Unheld {
    /// Adds the missing fields. Identical inline schemas must be unified already.
    pub(super) fn add_fields(&mut self, types: &mut Types) {
        self.fields.drain(..).for_each(|fields| fields.add(types));
    }
}

impl<'a> Schemas<'a> {
    /// Records the keywords of a schema that only became checks.
    pub(super) fn note_checks(&mut self, facts: &Facts<'a>, shape: &Form) {
        let mut keywords = Facts::anything(None);
        keywords.asserted.clone_from(&facts.asserted);
        keywords.unevaluated.clone_from(&facts.unevaluated);
        if matches!(shape, Form::Definition(Shape::Object(_))) {
            keywords.unions.clone_from(&facts.unions);
        }
        if !keywords.is_plain() {
            let shape = match shape.clone() {
                Form::Inline(ty) => Shape::Alias(ty),
                Form::Definition(shape) => shape,
            };
            self.note_beside(keywords, shape, facts.place());
        }
    }

    /// Records keywords that apply to a shape which was made without them.
    pub(super) fn note_beside(&mut self, keywords: Facts<'a>, shape: Shape, at: Option<Node<'a>>) {
        let origin = origin(at.unwrap_or(self.reader.root));
        self.declarations.checked.push(Checked {
            keywords,
            shape,
            origin,
            held: Vec::new(),
            listing: None,
        });
    }

    /// Records the schema of a multipart body, which has a field for each of these parts.
    pub(crate) fn note_parts(&mut self, schema: Node<'a>, parts: &[&str], listing: Vec<Action>) {
        let facts = self.reader.silently(|reader| reader.facts(schema));
        let object = Object {
            members: Vec::new(),
            pins: Vec::new(),
            // No field can keep further parts, and their keywords have a diagnostic of their own.
            additional: Additional::Closed,
            patterns: Vec::new(),
            min_members: None,
            max_members: None,
        };
        self.declarations.checked.push(Checked {
            keywords: Facts::clone(&facts),
            shape: Shape::Object(object),
            origin: origin(schema),
            listing: Some(listing),
            held: parts.iter().map(|name| (*name).to_owned()).collect(),
        });
    }

    /// Records a property, if it has `writeOnly` or may have a direction without effect.
    pub(super) fn note_property(&mut self, node: Node<'a>, all: &All<'a>, facts: &Facts<'a>) {
        let inner = one_way::inner_schemas(facts);
        let is_marked = |schema: &Node<'a>| schema.is_true("writeOnly");
        // A keyword that is repeated outside a union, as its diagnostic advises, is no mistake.
        if facts.notes.write_only && !facts.is_secret() && !inner.iter().any(is_marked) {
            let is_own =
                is_marked(&node) && facts.sources.iter().all(|one| *one == node || !is_marked(one));
            self.declarations.write_only.insert(node.place(), WriteOnly { property: node, is_own });
        }

        let is_contradictory = facts.notes.read_only && facts.notes.write_only;
        if is_contradictory || !inner.is_empty() {
            note_schemas(&mut self.declarations.one_way, node.place(), all);
        }
    }

    /// Compares all that was recorded. Identical inline schemas must not be unified yet.
    pub(super) fn unheld(&mut self) -> Unheld {
        let mut lost = responses::compare(self);
        let Declarations { checked, mut one_way, .. } = std::mem::take(&mut self.declarations);
        let types = &self.types;
        self.reader.silently(|reader| {
            let (fields, losses, mut keywords) =
                properties::compare(reader, types, &checked, &mut one_way);
            lost.extend(losses);
            keywords.extend(one_way::compare(reader, types, &one_way));
            Unheld { lost, keywords, fields }
        })
    }

    /// Reports the result, once it is known which types requests and responses use.
    pub(super) fn report_unheld(&mut self, unheld: Unheld) {
        // Without operations, another crate may use a type in any direction.
        let is_unknown = self.roots.iter().all(|(_, used)| *used == Direction::default());
        let mut keywords = unheld.keywords;
        keywords.retain(|keyword| is_unknown || keyword.matters(&self.types));
        keywords.sort_by_key(|keyword| keyword.property);
        keywords.dedup_by_key(|keyword| keyword.property);

        let diagnostics = self.reader.report.diagnostics();
        for Lost { kind, names, diagnostic } in unheld.lost {
            for name in names {
                diagnostics.mark_loss(kind, name, Some(diagnostic.clone()));
            }
            diagnostics.push(diagnostic);
        }
        for IgnoredKeyword { diagnostic, .. } in keywords {
            diagnostics.push(if is_unknown {
                diagnostic
            } else {
                diagnostic.error_for(ErrorFor::Servers)
            });
        }
    }
}

impl SchemaReader<'_> {
    /// Reads schemas without reporting their problems, which is left to the code that lowers them.
    fn silently<T>(&mut self, read: impl FnOnce(&mut Self) -> T) -> T {
        let report = std::mem::take(&mut self.report);
        let xml = std::mem::take(&mut self.xml);
        // A schema that is known is not read again, so its problems would never be reported.
        let known = std::mem::take(&mut self.known);
        let result = read(self);
        (self.report, self.xml, self.known) = (report, xml, known);
        result
    }
}

fn note_schemas<'a>(one_way: &mut HashMap<Span, All<'a>>, property: Span, all: &All<'a>) {
    let known = one_way.entry(property).or_default();
    for schema in all {
        if !known.contains(schema) {
            known.push(*schema);
        }
    }
}

/// The schemas that apply to the value itself under a condition.
fn branches<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    let mut found = Vec::new();
    for (owner, keyword) in &facts.asserted {
        match keyword {
            Keyword::If => found.extend(["then", "else"].iter().filter_map(|name| owner.get(name))),
            Keyword::DependentSchemas | Keyword::Dependencies => {
                let entries = owner.get(keyword.name()).into_iter().flat_map(Node::members);
                found.extend(entries.map(|entry| entry.value).filter(|value| value.is_object()));
            }
            _ => {}
        }
    }
    found
}

fn variants<'a>(facts: &Facts<'a>) -> impl Iterator<Item = Node<'a>> {
    facts.unions.iter().flat_map(|union| union.variants.items())
}

/// The schemas for some or all items of an array, without those of `prefixItems`.
fn item_schemas<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    let rest = facts.array.parts.iter().filter_map(|part| part.rest);
    let contained = facts.asserted.iter().filter(|(_, keyword)| *keyword == Keyword::Contains);
    let contained = contained.filter_map(|(owner, keyword)| owner.get(keyword.name()));
    rest.chain(contained).chain(unevaluated(facts, Keyword::UnevaluatedItems)).collect()
}

/// The schemas for properties that have no name in the document.
fn value_schemas<'a>(facts: &Facts<'a>) -> Vec<Node<'a>> {
    let patterned = facts.object.own().flat_map(|cover| cover.patterned().map(|entry| entry.value));
    let additional = facts.object.parts.iter().filter_map(|part| part.additional);
    patterned.chain(additional).chain(unevaluated(facts, Keyword::UnevaluatedProperties)).collect()
}

fn unevaluated<'a>(facts: &Facts<'a>, keyword: Keyword) -> impl Iterator<Item = Node<'a>> {
    facts.unevaluated.iter().filter(move |one| one.keyword == keyword).map(|one| one.schema)
}
