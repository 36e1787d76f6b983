//! Responses without the array of items.
//!
//! Many servers omit an empty array, or write `null`. Others report a failure with the status 200:
//! `{"error":"try again"}`. Taking that for an empty page would cut the list short.

use super::rule::Paging;
use crate::client::incoming::{Arrived, ExpectedResponses, arrived};
use crate::json::{Json, JsonObject, Kind, Mode, Value};
use crate::message::body::Body;
use crate::message::{Read, Reader, Response};
use bytes::Bytes;
use http::HeaderMap;

/// Tells which properties the response of an operation declares.
#[derive(Clone, Copy)]
pub(super) enum Declarations {
    /// A generated type knows them, and is asked by decoding one property at a time.
    Decoded { expected: ExpectedResponses, count_undeclared: fn(&mut Reader<'_>) -> Option<u32> },
    /// `None` if the response may have any property.
    Listed(Option<&'static [&'static str]>),
}

impl Declarations {
    pub(super) fn of<R: Response + Read, E: Response + Read>(mode: Mode) -> Self {
        Self::Decoded {
            expected: ExpectedResponses::of::<R, E>(mode),
            count_undeclared: |reader| R::read(reader).map(|_| reader.take_undeclared()),
        }
    }

    /// A property that is refused has a declared type, or the response has required properties.
    fn is_undeclared(self, name: &str, headers: &HeaderMap) -> bool {
        let (expected, count_undeclared) = match self {
            Self::Decoded { expected, count_undeclared } => (expected, count_undeclared),
            Self::Listed(names) => return names.is_some_and(|names| !names.contains(&name)),
        };

        let mut response = http::Response::new(Body::empty());
        response.headers_mut().clone_from(headers);
        let Arrived::Awaited(awaited, _) = arrived(response, expected, false) else {
            return false;
        };
        let body = JsonObject::from_members([(name.to_owned(), Json::of(&0_u64))]).into_json();
        awaited.with(Bytes::from(body.as_raw().to_owned())).is_ok_and(|incoming| {
            let undeclared = incoming.message.read(Mode::Response, count_undeclared);
            undeclared.is_ok_and(|nodes| nodes > 0)
        })
    }
}

/// Checks that a response with the status 200 and no items can be an empty page. The error
/// completes the sentence "the response …".
pub(super) fn check_empty_page(
    root: Value<'_>,
    headers: &HeaderMap,
    paging: &Paging,
    declarations: Declarations,
) -> Result<(), String> {
    // The objects on the way to the array.
    let mut object = Some(root);
    for name in paging.items {
        let Some(outer) = object.filter(|outer| !outer.is_null()) else { break };
        if outer.kind() != Kind::Object {
            return Err("has no array of items".to_owned());
        }
        if let Some(property) = failure_property(outer) {
            return Err(format!("has no items, and reports a failure in `{property}`"));
        }
        object = outer.get(name);
    }

    if root.kind() != Kind::Object || root.nodes() == 1 {
        return Ok(());
    }
    let is_foreign = |key: u32| {
        let name = root.tape.str(key);
        !paging.reads_property(&name) && declarations.is_undeclared(&name, headers)
    };
    if root.tape.keys(root.node).all(is_foreign) {
        return Err("has no items, and only properties that the contract does not declare".into());
    }
    Ok(())
}

/// The property by which an object reports a failure in one of the usual ways. Some documents
/// declare these next to the items.
fn failure_property(object: Value<'_>) -> Option<&'static str> {
    let has_content = |value: Value<'_>| match value.kind() {
        Kind::Array | Kind::Object => value.nodes() > 1,
        _ => !matches!(value.tape.raw(value.node), "null" | "false" | "0" | r#""""#),
    };
    ["error", "errors", "ok", "success", "status"].into_iter().find(|name| {
        object.get(name).is_some_and(|value| match *name {
            "ok" | "success" => value.is_text("false"),
            "status" => value.is_text(r#""error""#),
            _ => has_content(value),
        })
    })
}
