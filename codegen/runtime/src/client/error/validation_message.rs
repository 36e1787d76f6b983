//! The first validation message in the body of a 400 or 422 response, with its field.
//!
//! Servers either list entries that each have a message, or map fields to their messages:
//!
//! ```json
//! {"detail": [{"loc": ["body", "name"], "msg": "Too short", "input": "x"}]}
//! {"errors": {"name": ["Too short"]}}
//! ```
//!
//! Many also echo the request, which must stay out of the error's text. All names in this module
//! are [`normalized`].

use crate::client::server_message::{LONGEST, normalized, one_line, public_properties};
use crate::json::{Kind, Mode, Value};
use crate::message::plain_text;
use std::fmt;

/// The properties of an entry that hold its message, best first.
const MESSAGES: [&str; 4] = ["message", "msg", "defaultmessage", "errormessage"];

/// Many other objects have these properties, so they only count as a message next to a field.
const DESCRIPTIONS: [&str; 3] = ["detail", "description", "reason"];

/// The properties of an entry that name its field, best first. Next to one of the earlier ones,
/// `location` only tells the body from the query.
const FIELDS: [&str; 9] =
    ["field", "loc", "path", "pointer", "instancepath", "property", "key", "name", "location"];

/// The properties that can echo the request, besides those that end in `value`.
const ECHOES: [&str; 7] = ["input", "body", "data", "payload", "request", "received", "target"];

/// A server's reason for rejecting one value of a request.
pub(super) struct ValidationMessage {
    /// The segments of the field's path. There are none if the server doesn't name a field.
    field: Vec<String>,
    pub(super) text: String,
}

impl ValidationMessage {
    /// Finds the first message that isn't within one of the `secret_properties`.
    pub(super) fn find(body: &[u8], secret_properties: &[&str]) -> Option<Self> {
        let tape = Mode::Tolerant.tape(body).ok()?;
        let root = Value::root(&tape);
        let search = Search { secret_properties };
        search.anywhere(root).or_else(|| search.in_field_map(root))
    }

    fn new(text: Value<'_>) -> Option<Self> {
        let text = one_line(&plain_text(text)?, LONGEST);
        (!text.is_empty()).then_some(Self { field: Vec::new(), text })
    }

    fn within(mut self, name: String) -> Self {
        self.field.insert(0, name);
        self
    }
}

impl fmt::Display for ValidationMessage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match one_line(&self.field.join("."), LONGEST).as_str() {
            "" => f.write_str(&self.text),
            field => write!(f, "`{field}`: {}", self.text),
        }
    }
}

/// A search through a body. The tape limits the depth of its recursion.
#[derive(Clone, Copy)]
struct Search<'s> {
    secret_properties: &'s [&'s str],
}

impl Search<'_> {
    /// Finds an entry in any list, or a map of fields in a property such as `errors`.
    fn anywhere(self, value: Value<'_>) -> Option<ValidationMessage> {
        let in_list =
            value.elements().find_map(|item| self.entry(item).or_else(|| self.anywhere(item)));
        in_list.or_else(|| {
            self.own_properties(value).find_map(|(name, value)| {
                let name = normalized(&name);
                let has_errors =
                    name.ends_with("errors") || matches!(&*name, "detail" | "details" | "message");
                let mapped = || self.in_field_map(value).or_else(|| self.in_entry_map(value));
                has_errors.then(mapped).flatten().or_else(|| self.anywhere(value))
            })
        })
    }

    /// Reads an object such as `{"field": "name", "message": "Too short"}`.
    fn entry(self, value: Value<'_>) -> Option<ValidationMessage> {
        let property = |wanted: &str| {
            let found = self.own_properties(value).find(|(name, _)| normalized(name) == wanted);
            found.map(|(_, value)| value)
        };
        let field = FIELDS.into_iter().filter_map(property).map(path).find(|path| !path.is_empty());
        let names =
            MESSAGES.into_iter().chain(DESCRIPTIONS.into_iter().filter(|_| field.is_some()));
        let message = names.filter_map(property).find_map(ValidationMessage::new)?;
        Some(ValidationMessage { field: field.unwrap_or_default(), ..message })
    }

    /// Searches a map such as `{"name": {"message": "Too short"}}`.
    fn in_entry_map(self, value: Value<'_>) -> Option<ValidationMessage> {
        self.own_properties(value).find_map(|(name, entry)| {
            Some(ValidationMessage { field: vec![name], ..self.entry(entry)? })
        })
    }

    /// Searches a map such as `{"address": {"city": ["Too short"]}}`. Next to any other kind of
    /// value, a list of strings may not hold messages.
    fn in_field_map(self, value: Value<'_>) -> Option<ValidationMessage> {
        has_only_string_lists(value).then(|| self.first_string(value)).flatten()
    }

    fn first_string(self, value: Value<'_>) -> Option<ValidationMessage> {
        match value.kind() {
            Kind::Object => public_properties(value, self.secret_properties)
                .find_map(|(name, value)| Some(self.first_string(value)?.within(name))),
            Kind::Array => value.elements().find_map(|item| self.first_string(item)),
            _ => ValidationMessage::new(value),
        }
    }

    /// The properties that are neither secret nor an echo of the request.
    fn own_properties(self, value: Value<'_>) -> impl Iterator<Item = (String, Value<'_>)> {
        public_properties(value, self.secret_properties).filter(|(name, _)| {
            let name = normalized(name);
            !name.ends_with("value") && !ECHOES.contains(&name.as_str())
        })
    }
}

fn has_only_string_lists(value: Value<'_>) -> bool {
    match value.kind() {
        Kind::Object => public_properties(value, &[]).all(|(_, one)| has_only_string_lists(one)),
        Kind::Array => {
            value.elements().all(|one| one.kind() == Kind::String || has_only_string_lists(one))
        }
        _ => false,
    }
}

/// Reads a field's path, which is a string or a list of names and indexes.
fn path(value: Value<'_>) -> Vec<String> {
    let index = |segment: Value<'_>| {
        (segment.kind() == Kind::Number).then(|| segment.tape.raw(segment.node).to_owned())
    };
    let segments =
        value.elements().filter_map(|segment| plain_text(segment).or_else(|| index(segment)));
    plain_text(value).into_iter().chain(segments).collect()
}
