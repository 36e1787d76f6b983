//! The header fields that a response declares.

use counterpart_document::load::{Member, Node};
use counterpart_model::{HeaderField, Literal, Presence};
use http::{HeaderMap, HeaderName, HeaderValue};

use super::offer::Offer;
use crate::document::followed;
use crate::values::{Composer, Examples, Place, examples_of};

/// An invented value of these would make the message unreadable.
const FRAMING: [&str; 6] =
    ["connection", "content-encoding", "content-length", "trailer", "transfer-encoding", "upgrade"];

pub(super) fn declared<'d>(composer: &mut Composer<'_, 'd>, offer: &Offer<'d>) -> HeaderMap {
    let mut headers = HeaderMap::new();
    for field in offer.headers {
        let Ok(name) = HeaderName::from_bytes(field.name.wire.as_bytes()) else { continue };
        // Clients follow `Link` to the next page, which would be on the real server, and never the
        // last one.
        let is_link = name == http::header::LINK && field.presence != Presence::Required;
        if is_link
            || FRAMING.contains(&name.as_str())
            || name.as_str().starts_with("access-control-")
        {
            continue;
        }
        let node = declaration(composer, offer, field);
        let examples = node.map_or_default(|node| examples_of(composer.resolver, node));
        let place = Place::new(&field.name.wire, node.and_then(|node| node.get("schema")));
        let lines = composer.compose(&field.ty, place, &examples).map(|value| lines(field, &value));
        for line in lines
            .iter()
            .flatten()
            .filter_map(|line| HeaderValue::from_bytes(line.trim().as_bytes()).ok())
        {
            headers.append(&name, line);
        }
    }
    note_unsupported(composer, offer);
    headers
}

/// Whether the document has an example for a header field, and the request wants examples.
pub(super) fn has_example<'d>(
    composer: &Composer<'_, 'd>,
    offer: &Offer<'d>,
    field: &HeaderField,
) -> bool {
    let has_own = |node: Node<'d>| {
        !examples_of(composer.resolver, node).is_empty() || composer.has_example(node.get("schema"))
    };
    composer.context.examples == Examples::Used
        && declaration(composer, offer, field).is_some_and(has_own)
}

/// Sets the lines of a header field. Without any, it is removed.
pub(super) fn replace(headers: &mut HeaderMap, name: &str, lines: &[String]) {
    let Ok(name) = HeaderName::from_bytes(name.as_bytes()) else { return };
    headers.remove(&name);
    for line in lines.iter().filter_map(|line| HeaderValue::from_bytes(line.as_bytes()).ok()) {
        headers.append(&name, line);
    }
}

fn declaration<'d>(
    composer: &Composer<'_, 'd>,
    offer: &Offer<'d>,
    field: &HeaderField,
) -> Option<Node<'d>> {
    Some(followed(composer.resolver, offer.node?.get("headers")?.get(&field.name.wire)?))
}

/// The model lacks some header fields, such as those with `content`.
fn note_unsupported<'d>(composer: &mut Composer<'_, 'd>, offer: &Offer<'d>) {
    for Member { name, value, .. } in
        offer.node.and_then(|node| node.get("headers")).into_iter().flat_map(Node::members)
    {
        let is_required = followed(composer.resolver, value).is_true("required");
        let is_known = name.eq_ignore_ascii_case("content-type")
            || offer.headers.iter().any(|field| field.name.wire == name);
        if is_required && !is_known {
            composer.notes.push(format!(
                "omitted the `{name}` header because its definition isn't supported"
            ));
        }
    }
}

/// A value in the style `simple`.
fn lines(field: &HeaderField, value: &Literal) -> Vec<String> {
    let scalar = |value: &Literal| value.as_str().map_or_else(|| value.to_json(), str::to_owned);
    let pieces: Vec<String> = match value {
        Literal::Null => return Vec::new(),
        Literal::Array(items) => items.iter().map(scalar).collect(),
        Literal::Object(members) => {
            let between = if field.explode { '=' } else { ',' };
            members
                .iter()
                .map(|(name, value)| format!("{name}{between}{}", scalar(value)))
                .collect()
        }
        other => vec![scalar(other)],
    };
    // Cookies can contain commas.
    if field.name.wire.eq_ignore_ascii_case("set-cookie") { pieces } else { vec![pieces.join(",")] }
}
