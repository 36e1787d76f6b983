//! Wraps a response's schema in the envelope that the server puts around it.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_document::load::{Identity, Node};
use counterpart_model::Literal;
use counterpart_openapi::literal;
use counterpart_values::resources::title;

use super::Observation;
use super::action::{Actions, object, text};
use super::shape::is_identifier;
use super::source::Source;
use crate::http::envelope::Misfit;

/// What the bodies were, by their declared schema.
#[derive(Debug, Default)]
pub(super) struct Envelopes(BTreeMap<Identity, Bodies>);

#[derive(Debug, Default)]
struct Bodies {
    /// Has `None` if a body was the declared object.
    misfits: BTreeSet<Option<Misfit>>,
    /// A sentence about the first misfit.
    difference: Option<String>,
    /// True if the name of an envelope's property may be data, such as an ID.
    has_data: bool,
}

impl Envelopes {
    pub(super) fn observe(&mut self, observation: &Observation<'_>, schema: Node<'_>) {
        let bodies = self.0.entry(schema.identity()).or_default();
        bodies.misfits.insert(observation.misfit.cloned());
        let Some(misfit) = observation.misfit else { return };

        if let Misfit::Envelope(path) = misfit {
            bodies.has_data |=
                path.iter().any(|name| !is_identifier(name) || (observation.is_private)(name));
        }
        let body = if bodies.has_data { "an envelope".to_owned() } else { misfit.description() };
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
            let misfits: Vec<_> = bodies.misfits.iter().collect();
            let reason = match misfits[..] {
                [Some(Misfit::Unrelated)] => "no nested object has them either",
                _ if bodies.has_data => "its property's name may be data",
                _ if schema.key() != Some("schema") => "its schema is a shared definition",
                [Some(Misfit::Envelope(path))] => {
                    if actions.can_reach(source, schema, difference) {
                        wrap(schema, path, difference, actions);
                    }
                    continue;
                }
                _ => "other responses with that schema differ",
            };
            actions.omit(difference, reason);
        }
    }
}

fn wrap(schema: Node<'_>, path: &[String], difference: &str, actions: &mut Actions) {
    let Some(holder) = schema.parent() else { return };
    let envelope = path.iter().rfold(literal(schema), |inner, name| {
        object([
            ("type", text("object")),
            ("required", Literal::Array(vec![text(name)])),
            ("properties", object([(name.as_str(), inner)])),
        ])
    });
    actions.remove(&actions.path(schema), "The next action moves this schema into an envelope");
    actions.update(holder, difference, object([("schema", envelope)]));
}
