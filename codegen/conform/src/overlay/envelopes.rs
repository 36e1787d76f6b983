//! Replaces a response's schema if the server lays out its body differently, as in an envelope.
//!
//! A union of both layouts would be open, so a client would take any JSON for a success, even
//! `{"error":"down"}`. The schema therefore stays as it is unless all responses agree.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use counterpart_openapi::literal;
use counterpart_values::resources::title;

use super::Observation;
use super::action::{Actions, object, text};
use super::layout::Layout;
use super::shape::is_identifier;
use super::source::Source;
use crate::envelope::Misfit;

/// What the bodies were, by their declared schema.
#[derive(Debug, Default)]
pub(super) struct Envelopes(BTreeMap<Identity, Bodies>);

#[derive(Debug, Default)]
struct Bodies {
    /// Has `None` if a body was laid out as declared.
    layouts: BTreeSet<Option<Layout>>,
    /// A sentence about the first other layout.
    difference: Option<String>,
    /// True if the name of an envelope's property may be data, such as an ID.
    has_data: bool,
}

impl Envelopes {
    pub(super) fn observe(
        &mut self,
        observation: &Observation<'_>,
        schema: Node<'_>,
        layout: Option<&Layout>,
    ) {
        let bodies = self.0.entry(schema.identity()).or_default();
        bodies.layouts.insert(layout.cloned());
        let Some(layout) = layout else { return };

        if let Layout::Object(Misfit::Envelope(path)) = layout {
            bodies.has_data |=
                path.iter().any(|name| !is_identifier(name) || (observation.is_private)(name));
        }
        let body = if bodies.has_data { "an envelope".to_owned() } else { layout.description() };
        let operation = title(observation.operation);
        let status = observation.response.status;
        bodies.difference.get_or_insert(format!("{operation} responds with {status} and {body}"));
    }

    pub(super) fn describe(&self, source: &Source<'_>, actions: &mut Actions) {
        for (identity, bodies) in &self.0 {
            let Some((schema, difference)) = source.node(*identity).zip(bodies.difference.as_ref())
            else {
                continue;
            };
            let layouts: Vec<_> = bodies.layouts.iter().map(Option::as_ref).collect();
            let reason = match layouts[..] {
                [Some(Layout::Object(Misfit::Unrelated))] => "no nested object has them either",
                [Some(Layout::EmptyList)] => "it has no item to show what the list contains",
                _ if bodies.has_data => "its property's name may be data",
                _ if schema.key() != Some("schema") => "its schema is a shared definition",
                [Some(layout)]
                | [Some(layout @ Layout::List), Some(Layout::EmptyList)]
                | [Some(Layout::EmptyList), Some(layout @ Layout::ListOfPage(_))] => {
                    match layout.declared_part(source, schema) {
                        // The references in a copy would be relative to the wrong file.
                        Some(part) if part.source() == schema.source() => {
                            if actions.can_reach(source, schema, difference) {
                                replace(schema, rearranged(part, layout), difference, actions);
                            }
                            continue;
                        }
                        _ => "its items are declared in another file",
                    }
                }
                _ => "other responses with that schema differ",
            };
            actions.omit(difference, reason);
        }
    }
}

/// Returns the schema of a body that has `part` of the declared schema in this layout.
fn rearranged(part: Node<'_>, layout: &Layout) -> Literal {
    match layout {
        Layout::Object(Misfit::Envelope(path)) => {
            path.iter().rfold(literal(part), |inner, name| {
                object([
                    ("type", text("object")),
                    ("required", Literal::Array(vec![text(name)])),
                    ("properties", object([(name.as_str(), inner)])),
                ])
            })
        }
        Layout::List => object([("type", text("array")), ("items", literal(part))]),
        _ => literal(part),
    }
}

fn replace(schema: Node<'_>, new: Literal, difference: &str, actions: &mut Actions) {
    let Some(holder) = schema.parent() else { return };
    actions.remove(&actions.path(schema), "The next action replaces this schema");
    actions.update(holder, difference, object([("schema", new)]));
}
