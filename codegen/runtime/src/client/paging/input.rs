//! Reading and replacing one value of an encoded request.

use crate::client::outgoing::header_field;
use crate::json::{Json, JsonObject};
use crate::message::draft::{Payload, add};
use crate::message::percent::{Keep, Plus, decode, push};
use crate::message::{Draft, Media, RequestSpec};
use std::borrow::Cow;

/// A place in a request that selects a page or its size.
#[doc(hidden)]
#[derive(Debug, Clone, Copy)]
pub enum PageInput {
    /// A query parameter.
    Query(&'static str),
    /// A header field.
    Header(&'static str),
    /// A property of a JSON body, after those that contain it.
    Body(&'static [&'static str]),
}

impl PageInput {
    /// The value that the request has, as [`text`].
    pub(super) fn get(self, draft: &Draft) -> Option<String> {
        match self {
            Self::Query(name) => {
                let (_, value) =
                    pairs(&draft.query).find(|pair| name_of(pair) == name)?.split_once('=')?;
                decode(value, Plus::Space).map(Cow::into_owned)
            }
            Self::Header(name) => Some(draft.headers.get(name)?.to_str().ok()?.to_owned()),
            Self::Body(path) => {
                let value = path.iter().try_fold(body(draft)?, |object, name| object.get(name))?;
                (!value.is_null()).then(|| text(&value))
            }
        }
    }

    /// The value as a whole number. A parameter of `type: number` may be written as `2.0`.
    pub(super) fn number(self, draft: &Draft) -> Option<u64> {
        let text = self.get(draft)?;
        text.trim_suffix(".0").parse().ok()
    }

    pub(super) fn set(self, draft: &mut Draft, spec: &RequestSpec, value: &Json) {
        match self {
            Self::Query(name) => {
                let others: Vec<&str> =
                    pairs(&draft.query).filter(|pair| name_of(pair) != name).collect();
                draft.query = others.join("&");
                add(&mut draft.query, "&", &encoded(name), &encoded(&text(value)));
            }
            Self::Header(name) => {
                match header_field(name.try_into().ok(), text(value).try_into().ok()) {
                    Ok((name, value)) => drop(draft.headers.insert(name, value)),
                    Err(fault) => draft.faults.push(fault),
                }
            }
            Self::Body(path) => {
                let changed = with_property(body(draft), path, value);
                draft.payload = Payload::Whole(changed.as_raw().to_owned().into());
                // The first request may have had no body.
                if draft.media_type.is_none() {
                    let media = spec.body().and_then(|body| body.media.first());
                    draft.media_type = media.map(Media::written).map(Cow::Borrowed);
                }
            }
        }
    }
}

/// The content of a string, or the JSON text of another value.
pub(super) fn text(value: &Json) -> String {
    value.as_str().unwrap_or_else(|| value.as_raw().to_owned())
}

/// The pairs of a query, still encoded.
pub(super) fn pairs(query: &str) -> impl Iterator<Item = &str> {
    query.split('&').filter(|pair| !pair.is_empty())
}

/// The decoded name of a pair.
pub(super) fn name_of(pair: &str) -> Cow<'_, str> {
    let name = pair.split_once('=').map_or(pair, |(name, _)| name);
    decode(name, Plus::Space).unwrap_or(Cow::Borrowed(name))
}

fn encoded(text: &str) -> String {
    let mut out = String::new();
    push(&mut out, text, Keep::Unreserved);
    out
}

fn body(draft: &Draft) -> Option<Json> {
    let Payload::Whole(bytes) = &draft.payload else { return None };
    crate::json::decode(bytes).ok()
}

/// Sets a nested property, and creates the objects around it that are missing.
fn with_property(object: Option<Json>, path: &[&str], value: &Json) -> Json {
    let Some((name, inner)) = path.split_first() else { return value.clone() };
    let object = object.unwrap_or_default();
    let changed = ((*name).to_owned(), with_property(object.get(name), inner, value));
    JsonObject::from_members(object.members().into_iter().chain([changed])).into_json()
}
