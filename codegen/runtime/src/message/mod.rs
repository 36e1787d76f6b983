//! HTTP messages: a generated request or response becomes parameters, header fields and a body, and
//! back. Clients and servers use the same code, in opposite directions.
//!
//! Generated code describes each message as constants (`shape.rs`, `parameter.rs`). To send one, it
//! writes its fields into a [`Draft`]; to receive one, it takes them from a [`Reader`]. Whatever
//! arrives in another notation is first converted to JSON, so that one decoder checks all of it:
//!
//! ```text
//! ?tags=a,b ── read_style.rs ──▶ ["a","b"] ── the decoder ──▶ Vec<String>
//! ```
//!
//! | subject | reading | writing |
//! |---|---|---|
//! | a whole message | `received.rs`, `reader.rs`, `foreign.rs`, `repair.rs`, `query_repair.rs` | `draft/` |
//! | parameters | `fields.rs`, `read_style.rs`, `plain.rs` | `write_style.rs`, `unrepresentable.rs` |
//! | values with slashes | `segments.rs` | `segments.rs` |
//! | names with brackets | `brackets.rs`, `deep.rs` | `write_style.rs` |
//! | queries, cookies and forms | `pairs.rs`, `controls.rs`, `kind.rs` | `draft/`, `cookies.rs` |
//! | multipart | `splitter.rs`, `parts.rs`, `disposition.rs` | `parts_draft.rs` |
//!
//! Both directions share `body/` (bytes, whole or arriving), `streams/` (server-sent events and
//! JSON lines), `xml/`, `media.rs` and `charset.rs` (`Content-Type`), the path templates, and
//! `percent.rs`. `show.rs` prints a message for logs, without its secrets.

pub(crate) mod body;
mod brackets;
#[cfg(test)]
mod brackets_tests;
pub(crate) mod call_name;
mod charset;
mod controls;
pub(crate) mod cookies;
mod deep;
mod disposition;
pub(crate) mod draft;
pub(crate) mod encoded_template;
pub(crate) mod fields;
pub(crate) mod foreign;
mod internal_cause;
mod kind;
pub(crate) mod media;
pub(crate) mod method;
mod notation;
mod pairs;
mod parameter;
pub(crate) mod parts;
mod parts_draft;
pub(crate) mod percent;
mod plain;
#[cfg(feature = "server")]
pub(crate) mod query_repair;
pub(crate) mod random;
pub(crate) mod raw_request;
pub(crate) mod read_style;
pub(crate) mod reader;
pub(crate) mod received;
#[cfg(feature = "server")]
mod repair;
pub(crate) mod segments;
mod shape;
pub(crate) mod show;
pub(crate) mod splitter;
pub(crate) mod streams;
#[cfg(test)]
mod style_tests;
pub(crate) mod template;
#[cfg(test)]
mod union_tests;
mod unrepresentable;
mod write_style;
#[cfg(feature = "xml")]
pub mod xml;

pub use crate::message::streams::Framing;
pub use draft::Draft;
pub use internal_cause::InternalCause;
pub use kind::Kind;
pub use media::{Format, Media};
pub use parameter::{Parameter, Place, Style};
pub use parts::{Multipart, PartRule};
pub use parts_draft::PartsDraft;
pub use reader::Reader;
pub use shape::{
    Choice, CodedProblem, Effect, ProblemStatus, Read, Request, RequestSpec, Response,
    ResponseSpec, Retry, RetryWhen, Statuses, Write, WriteParts,
};
pub use show::{ShownVariant, show, show_passed};

/// The text of a string, number or boolean.
#[cfg(feature = "server")]
pub(crate) fn scalar_text(value: crate::json::Value<'_>) -> Option<String> {
    let nested = matches!(value.byte(), b'[' | b'{');
    if nested { None } else { write_style::scalar(value).map(std::borrow::Cow::into_owned) }
}

/// The JSON of a parameter's text.
#[cfg(feature = "server")]
pub(crate) fn json_of(parameter: &Parameter, raw: &str) -> Option<String> {
    let mut json = String::new();
    read_style::push_text(&mut json, parameter, raw).is_ok_and(|found| found).then_some(json)
}

/// The number in a path parameter without its leading zeros, if it has any.
#[cfg(feature = "server")]
pub(crate) fn unpadded(parameter: &Parameter, raw: &str) -> Option<String> {
    let json = json_of(parameter, raw).filter(|_| parameter.may_be_padded())?;
    notation::Notation::Padded.value(parameter.kind, &json)
}

/// The value of a name that occurs exactly once in a query.
#[cfg(feature = "server")]
pub(crate) fn query_value(query: &str, name: &str) -> Option<String> {
    let pairs = pairs::of_query(query);
    let mut values = pairs.iter().filter(|pair| pair.name == name);
    let value = values.next().filter(|_| values.next().is_none())?.value;
    percent::decode(value, percent::Plus::Space).map(std::borrow::Cow::into_owned)
}

/// The text of a string.
#[cfg(feature = "client")]
pub(crate) fn plain_text(value: crate::json::Value<'_>) -> Option<String> {
    if value.byte() == b'"' {
        write_style::scalar(value).map(std::borrow::Cow::into_owned)
    } else {
        None
    }
}

/// Seeded random sequences of tokens, for comparing a fast scanner with its plain rule.
#[cfg(test)]
fn random_texts(tokens: &[&str]) -> impl Iterator<Item = String> {
    let mut random = fastrand::Rng::with_seed(1);
    (0..2000).map(move |_| {
        (0..random.usize(..40) >> random.u8(..4))
            .map(|_| tokens[random.usize(..tokens.len())])
            .collect()
    })
}
