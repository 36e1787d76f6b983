//! The part of a key that tells the requests below one heading apart. No text here may change.

use counterpart_values::fault::Fault;
use serde_json::Value;

use super::{before, rule, without_indices};
use crate::draft::{Carrier, Input};

/// The way in which a request differs from a valid one.
#[derive(Debug, Clone)]
pub(crate) enum Case {
    /// A change of the values. Its id has the place and the broken rule, but not the value.
    Change(String),
    /// Credentials are the same with each seed, so all of the text counts.
    Credentials(String),
}

impl Case {
    /// A request that can only show a server error, whose id has no case.
    pub(crate) fn without_id(description: &str) -> Self {
        Self::Change(description.to_owned())
    }

    pub(crate) fn missing(input: &Input<'_>) -> Self {
        Self::Change(format!("{} is missing", subject(input, "")))
    }

    /// A valid value with another part at the pointer, or without that part.
    pub(crate) fn valid(input: &Input<'_>, pointer: &str, part: Option<&Value>) -> Self {
        let value = match part {
            None => "omitted",
            Some(Value::Null) => "null",
            Some(_) => "another value",
        };
        Self::Change(format!("{} is {value}", subject(input, pointer)))
    }

    pub(crate) fn invalid(input: &Input<'_>, fault: &Fault) -> Self {
        Self::Change(format!("{} {}", subject(input, &fault.pointer), rule::text(fault)))
    }

    /// The body has another one of the declared media types.
    pub(crate) fn other_media_type() -> Self {
        Self::Change("the body".to_owned())
    }

    pub(crate) fn undeclared_media_type() -> Self {
        Self::Change("the body has a media type that".to_owned())
    }

    pub(crate) fn truncated_json() -> Self {
        Self::Change("the body ends in the middle of the JSON".to_owned())
    }

    pub(crate) fn anonymous() -> Self {
        Self::Credentials("there are no credentials".to_owned())
    }

    pub(crate) fn missing_credential(scheme: &str) -> Self {
        Self::Credentials(format!("`{scheme}` is missing"))
    }

    pub(crate) fn wrong_credential(scheme: &str) -> Self {
        Self::Credentials(format!("`{scheme}` is wrong"))
    }

    pub(crate) fn malformed_credential(scheme: &str) -> Self {
        Self::Credentials(format!("`{scheme}` is malformed"))
    }

    pub(crate) fn only_credentials(schemes: &[&str]) -> Self {
        Self::Credentials(format!("there is only `{}`", schemes.join("` with `")))
    }

    /// The rule that the request breaks, or else the place of its value: `` `/name` must be a
    /// string`` or `` `/name` ``.
    pub(super) fn gist(&self, clean: &dyn Fn(&str) -> String) -> String {
        let (Self::Change(text) | Self::Credentials(text)) = self;
        let text = clean(text);
        let text = before(&text, &[" (status "]);

        // These cases are the same with each seed, and each is a fault of its own.
        let is_absence = text
            .split_once(" is ")
            .is_some_and(|(_, value)| matches!(value, "omitted" | "missing" | "null"));
        let is_whole = is_absence || matches!(self, Self::Credentials(_));
        without_indices(if is_whole { text } else { before(text, &[" is ", ", not "]) })
    }
}

pub(super) fn part_of_body(pointer: &str) -> String {
    if pointer.is_empty() { "the body".to_owned() } else { format!("`{pointer}`") }
}

fn subject(input: &Input<'_>, pointer: &str) -> String {
    let name = input.name;
    match input.carrier {
        Carrier::Body(_) => part_of_body(pointer),
        Carrier::Parameter(_) => format!("the parameter `{name}{pointer}`"),
        Carrier::Part(_) => format!("the part `{name}{pointer}`"),
    }
}
