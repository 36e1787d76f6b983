//! `Debug` output of requests and responses, which ends up in logs and therefore has no
//! credentials.
//!
//! Any header field or body can hold one, so those that no contract describes are shown by their
//! names and lengths.

use super::{Parameter, Place, RequestSpec, ResponseSpec, Statuses};
use crate::message::body::PassedResponse;
use crate::types::own::Redacted;
use http::HeaderMap;
use std::fmt;

/// Shows header fields without their values.
pub(crate) struct HeaderNames<'h>(pub(crate) &'h HeaderMap);

impl fmt::Debug for HeaderNames<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.keys()).finish()
    }
}

/// Shows bytes without their content.
pub(crate) struct Length<'b>(pub(crate) &'b [u8]);

impl fmt::Debug for Length<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes", self.0.len())
    }
}

/// Formats the fields of a request by the names in the contract, and hides secrets.
pub fn show(
    name: &str,
    spec: &RequestSpec,
    fields: &[&dyn fmt::Debug],
    f: &mut fmt::Formatter<'_>,
) -> fmt::Result {
    let mut output = f.debug_struct(name);
    for (value, rule) in fields.iter().zip(spec.fields) {
        let name = if rule.place == Place::Body { "body" } else { rule.name };
        output.field(name, if is_secret(rule) { &Redacted } else { value });
    }
    output.finish()
}

/// A variant of a response or an error, which is shown as the derive would, but without secrets.
pub struct ShownVariant<'v> {
    /// The name in Rust.
    pub name: &'static str,
    /// As [`Statuses::of`] takes them.
    pub statuses: &'static str,
    /// Those of all variants of the enum.
    pub specs: &'static [ResponseSpec],
    /// The names of the `values`. That of a tuple variant has none.
    pub fields: &'static [&'static str],
    /// In the order of the fields of the variant's description.
    pub values: &'v [&'v dyn fmt::Debug],
}

impl fmt::Debug for ShownVariant<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let ([], [body]) = (self.fields, self.values) {
            return f.debug_tuple(self.name).field(body).finish();
        }
        let spec = self
            .specs
            .iter()
            .find(|spec| spec.code.is_none() && spec.statuses == Statuses::of(self.statuses));
        let mut output = f.debug_struct(self.name);
        for (index, (field, value)) in self.fields.iter().zip(self.values).enumerate() {
            let is_hidden = spec.and_then(|spec| spec.fields.get(index)).is_some_and(is_secret);
            output.field(field.trim_start_matches("r#"), if is_hidden { &Redacted } else { value });
        }
        output.finish()
    }
}

/// Formats the response of a pass-through operation.
pub fn show_passed(response: &PassedResponse, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    f.debug_struct("Passed")
        .field("status", &response.status())
        .field("headers", &HeaderNames(response.headers()))
        .field("body", response.body())
        .finish()
}

fn is_secret(rule: &Parameter) -> bool {
    let is_named_as_secret =
        matches!(rule.place, Place::Header | Place::Query) && names_credential(rule.name);
    rule.secret || rule.place == Place::Cookie || is_named_as_secret
}

/// Many documents declare a credential as an ordinary parameter, so that only its name reveals it.
fn names_credential(name: &str) -> bool {
    const WORDS: [&str; 6] =
        ["apikey", "authorization", "cookie", "password", "secret", "signature"];
    let letters = name.to_ascii_lowercase().replace(['-', '_'], "");
    let is_token = letters.ends_with("token") && !letters.ends_with("pagetoken");
    is_token || WORDS.iter().any(|word| letters.contains(word))
}
