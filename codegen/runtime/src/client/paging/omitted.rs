//! Responses without items.
//!
//! Many servers omit an empty array, or write `null`. Others report a failure with the status 200:
//! `{"error":"try again"}`. Taking that for an empty page would cut the list short.

use std::collections::BTreeSet;

use super::rule::Paging;
use crate::client::Client;
use crate::client::incoming::{Arrived, ExpectedResponses, arrived};
use crate::json::decoding::failure::{
    FailureSign, Grade, RESULT_CODES, grade, has_content, is_success_code, unquoted,
};
use crate::json::{Json, JsonObject, Kind, Mode, Value};
use crate::message::body::Body;
use crate::message::{Read, Reader, Response};
use bytes::Bytes;
use http::HeaderMap;

/// Arrays that accompany a list, also an empty one. The generator has the same names.
const REMARKS: &[&str] = &["errors", "warnings", "links", "schemas"];
/// The most arrays of a response that are examined, since each needs a decoding of the response.
const MOST_LISTS: usize = 16;

/// Tells which properties the response of an operation declares.
#[derive(Clone, Copy)]
pub(super) enum Declarations {
    /// A generated type knows them, and is asked by decoding one property at a time.
    Decoded { expected: ExpectedResponses, count_undeclared: fn(&mut Reader<'_>) -> Option<u32> },
    /// `None` if the response may have any property.
    Listed(Option<&'static [&'static str]>),
}

impl Declarations {
    pub(super) fn of<R: Response + Read, E: Response + Read>(client: &Client) -> Self {
        Self::Decoded {
            expected: ExpectedResponses::of::<R, E>(client),
            count_undeclared: |reader| R::read(reader).map(|_| reader.take_undeclared()),
        }
    }

    /// A property that is refused has a declared type, or the response has required properties.
    fn is_undeclared(self, name: &str, headers: &HeaderMap) -> bool {
        if let Self::Listed(names) = self {
            return names.is_some_and(|names| !names.contains(&name));
        }
        let body = JsonObject::from_members([(name.to_owned(), Json::of(&0_u64))]).into_json();
        self.undeclared_nodes(body.as_raw().to_owned(), headers).is_some_and(|nodes| nodes > 0)
    }

    /// The name of a filled array that the contract does not declare, and that is not `known`. A
    /// server that has another name for the items sends one.
    pub(super) fn undeclared_list(
        self,
        root: Value<'_>,
        headers: &HeaderMap,
        known: &BTreeSet<String>,
    ) -> Option<String> {
        let body = root.tape.raw(root.node);
        let lists = filled_lists(root).into_iter().filter(|list| !known.contains(&list.name));
        let found =
            lists.take(MOST_LISTS).find(|FilledList { value: list, outermost, .. }| {
                if matches!(self, Self::Listed(_)) {
                    return self.is_undeclared(&root.tape.str(*outermost), headers);
                }
                // The type has skipped the list if all of its content counts as undeclared. Whole
                // responses are decoded, since they may have required properties.
                let emptied = body.replacen(root.tape.raw(list.node), "[]", 1);
                let nodes = |body: String| self.undeclared_nodes(body, headers);
                let counts = nodes(body.to_owned()).zip(nodes(emptied));
                counts.is_some_and(|(all, rest)| {
                    all.saturating_sub(rest) as usize + 1 >= list.nodes()
                })
            })?;
        Some(found.name)
    }

    /// `None` if the body is invalid.
    fn undeclared_nodes(self, body: String, headers: &HeaderMap) -> Option<u32> {
        let Self::Decoded { expected, count_undeclared } = self else { return None };
        let mut response = http::Response::new(Body::empty());
        response.headers_mut().clone_from(headers);
        let Arrived::Awaited(awaited, _) = arrived(response, expected, false) else { return None };
        let incoming = awaited.with(Bytes::from(body)).ok()?;
        incoming.message.read(Mode::Response, count_undeclared).ok()
    }
}

/// An array with content, outside of any other array.
pub(super) struct FilledList<'t> {
    pub(super) name: String,
    value: Value<'t>,
    /// The key of the response's property in which it is.
    outermost: u32,
}

pub(super) fn filled_lists(root: Value<'_>) -> Vec<FilledList<'_>> {
    let mut waiting = vec![(root, None)];
    let mut lists = Vec::new();
    while let Some((object, outermost)) = waiting.pop() {
        let keys = (object.kind() == Kind::Object).then(|| object.tape.keys(object.node));
        for key in keys.into_iter().flatten() {
            let (name, value) = (object.tape.str(key), object.at(key + 1));
            if value.nodes() == 1 || REMARKS.contains(&name.trim_start_matches('_')) {
                continue;
            }
            let outermost = outermost.unwrap_or(key);
            match value.kind() {
                Kind::Array => lists.push(FilledList { name: name.into_owned(), value, outermost }),
                _ => waiting.push((value, Some(outermost))),
            }
        }
    }
    lists
}

/// The signs of failure in a response, except for those that the rule explains.
pub(super) fn page_signs(root: Value<'_>, paging: &Paging) -> impl Iterator<Item = FailureSign> {
    root.failure_signs().filter(|sign| {
        let is_success = sign.code.is_some() && sign.code.as_deref() == paging.success_code;
        !is_success && !paging.reads_property(sign.name)
    })
}

/// Checks that no object between a response and its array reports a failure. The error completes
/// the sentence "the response …".
pub(super) fn check_nested_objects(root: Value<'_>, paging: &Paging) -> Result<(), String> {
    let mut object = Some(root);
    for name in paging.items {
        let Some(outer) = object.filter(|outer| !outer.is_null()) else { break };
        if outer.kind() != Kind::Object {
            return Err("has no array of items".to_owned());
        }
        if outer.node != root.node
            && let Some(sign) = outer.nested_failure_signs().find(|sign| sign.name != *name)
        {
            return Err(format!("has no items, and {sign}"));
        }
        object = outer.get(name);
    }
    Ok(())
}

/// The result of a call, without its quotes. It is empty for all that are plainly a success: none,
/// 0, and 200 to 299.
pub(super) fn result_code(root: Value<'_>, paging: &Paging) -> String {
    let found =
        RESULT_CODES.into_iter().filter(|name| !paging.reads_property(name)).find_map(|name| {
            let value = root.get(name).filter(|value| has_content(*value))?;
            // `status` often is the state of what is listed, which may change between pages.
            let is_result = name != "status" || grade(name, value) >= Some(Grade::Likely);
            Some(unquoted(value)).filter(|code| is_result && !is_success_code(code))
        });
    found.unwrap_or_default().to_owned()
}

/// Checks that a response without the array has something in common with a page.
pub(super) fn check_omitted_array(
    root: Value<'_>,
    headers: &HeaderMap,
    paging: &Paging,
    declarations: Declarations,
) -> Result<(), String> {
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
