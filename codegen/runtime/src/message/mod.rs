//! Messages between client and server, described as data. Both sides read and write them with the
//! same code.

mod charset;
mod controls;
mod deep;
mod disposition;
pub(crate) mod draft;
pub(crate) mod encoded_template;
pub(crate) mod fields;
mod kind;
pub(crate) mod media;
mod pairs;
mod parameter;
pub(crate) mod parts;
mod parts_draft;
pub(crate) mod percent;
mod plain;
pub(crate) mod reader;
pub(crate) mod received;
mod restyle;
mod shape;
pub(crate) mod show;
pub(crate) mod splitter;
#[cfg(test)]
mod style_tests;
pub(crate) mod template;
#[cfg(test)]
mod union_tests;
mod unsaid;
mod unstyle;
#[cfg(feature = "xml")]
pub mod xml;

pub use crate::streams::Framing;
pub use draft::Draft;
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

#[doc(hidden)]
pub use crate::legacy::message::*;

/// The text of a string, number or boolean.
#[cfg(feature = "server")]
pub(crate) fn scalar_text(value: crate::Value<'_>) -> Option<String> {
    let nested = matches!(value.byte(), b'[' | b'{');
    if nested { None } else { restyle::scalar(value).map(std::borrow::Cow::into_owned) }
}

/// The JSON of a parameter's text.
#[cfg(feature = "server")]
pub(crate) fn json_of(parameter: &Parameter, raw: &str) -> Option<String> {
    let mut json = String::new();
    unstyle::push_text(&mut json, parameter, raw).is_ok_and(|found| found).then_some(json)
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
pub(crate) fn plain_text(value: crate::Value<'_>) -> Option<String> {
    if value.byte() == b'"' {
        restyle::scalar(value).map(std::borrow::Cow::into_owned)
    } else {
        None
    }
}
