//! Pairs examples by name: a request that equals the examples named `second` gets the response's
//! example `second`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use counterpart_document::resolve::Resolver;
use counterpart_model::{Content, Operation};
use serde_json::Value;

use crate::digits::constant;
use crate::document::Document;
use crate::sent::{Sent, SentBody};
use crate::values::{Example, examples_of};

/// The comparison of a request with the examples of its parameters and its body, by the names of
/// the examples.
#[derive(Default)]
pub(super) struct Pairing<'d>(BTreeMap<&'d str, Tally>);

/// The numbers of examples with one name.
#[derive(Default)]
struct Tally {
    equal: usize,
    different: usize,
    /// Those of parameters that the request does not have.
    unsent: usize,
}

impl<'d> Pairing<'d> {
    pub(super) fn of(
        document: &'d Document,
        resolver: &Resolver<'d>,
        operation: &Operation,
        sent: &Sent,
    ) -> Self {
        let mut pairing = Self::default();
        for (parameter, value) in operation.parameters.iter().zip(&sent.parameters) {
            let Some(node) = document.node(&parameter.origin) else { continue };
            let media = node.values_of("content");
            for (name, example) in
                media.chain([node]).flat_map(|holder| named(examples_of(resolver, holder)))
            {
                pairing.count(name, &example, value.as_ref());
            }
        }
        if let Some(body) = &sent.body {
            for (name, example) in
                body_examples(document, resolver, operation, body).unwrap_or_default()
            {
                pairing.count(name, &example, Some(&body.value));
            }
        }
        pairing
    }

    /// The name whose examples describe most of the request and contradict none of it; of several,
    /// the first one.
    pub(super) fn best(&self, names: impl Iterator<Item = &'d str>) -> Option<&'d str> {
        let tallies = names.filter_map(|name| Some((name, self.0.get(name)?)));
        let fitting = tallies.filter(|(_, tally)| tally.equal > 0 && tally.different == 0);
        fitting.min_by_key(|(_, tally)| (Reverse(tally.equal), tally.unsent)).map(|(name, _)| name)
    }

    fn count(&mut self, name: &'d str, example: &Value, sent: Option<&Value>) {
        let tally = self.0.entry(name).or_default();
        match sent {
            Some(sent) if is_same(example, sent) => tally.equal += 1,
            Some(_) => tally.different += 1,
            None => tally.unsent += 1,
        }
    }
}

/// Returns true for `default`, `example-1` and the like. Editors give these names to unrelated
/// examples, so they must not turn a valid request into an error.
pub(super) fn is_placeholder(name: &str) -> bool {
    let word = name.trim_end_matches(|found: char| !found.is_alphabetic());
    ["default", "example"].iter().any(|known| word.eq_ignore_ascii_case(known))
}

/// The examples of the media type that was sent, with only the parts that [`SentBody`] can have.
fn body_examples<'d>(
    document: &'d Document,
    resolver: &Resolver<'d>,
    operation: &Operation,
    sent: &SentBody,
) -> Option<Vec<(&'d str, Value)>> {
    let body = operation.body.as_ref()?;
    let media = body.media.get(sent.media)?;
    let node = document.node(&body.origin)?.get("content")?.get(&media.media_type)?;
    let mut examples = named(examples_of(resolver, node));
    if let Content::Multipart(parts) = &media.content {
        let kept =
            parts.iter().filter(|part| !part.repeated && part.content.value_type().is_some());
        let kept: Vec<&String> = kept.map(|part| &part.name.wire).collect();
        examples.retain_mut(|(_, example)| {
            let Value::Object(properties) = example else { return false };
            properties.retain(|name, _| kept.contains(&name));
            !properties.is_empty()
        });
    }
    Some(examples)
}

fn named(examples: Vec<Example<'_>>) -> Vec<(&str, Value)> {
    let value = |example: &Example<'_>| constant(&counterpart_openapi::literal(example.value));
    examples.into_iter().filter_map(|example| Some((example.name?, value(&example)?))).collect()
}

/// `1`, `1.0` and `"1"` are the same, since YAML makes a number of an id that has no quotes.
fn is_same(example: &Value, sent: &Value) -> bool {
    match (example, sent) {
        (Value::Array(example), Value::Array(sent)) => {
            example.len() == sent.len()
                && example.iter().zip(sent).all(|(example, sent)| is_same(example, sent))
        }
        (Value::Object(example), Value::Object(sent)) => {
            example.len() == sent.len()
                && example.iter().all(|(name, example)| {
                    sent.get(name).is_some_and(|sent| is_same(example, sent))
                })
        }
        (Value::Number(example), Value::Number(sent)) if example.is_f64() || sent.is_f64() => {
            example.as_f64() == sent.as_f64()
        }
        (Value::String(text), other) | (other, Value::String(text)) if !other.is_string() => {
            text.parse::<Value>().is_ok_and(|parsed| is_same(&parsed, other))
        }
        _ => example == sent,
    }
}
