//! The values of a request on which its response depends.

use counterpart_model::{Operation, Parameter, Place};
use counterpart_values::json::scalar;
use serde_json::Value;

/// The values as far as the runtime could read them. They are invalid only if the checks are turned
/// off.
#[derive(Debug, Default)]
pub(crate) struct Sent {
    /// In the order of the operation's parameters.
    pub(crate) parameters: Vec<Option<Value>>,
    pub(crate) body: Option<SentBody>,
}

#[derive(Debug)]
pub(crate) struct SentBody {
    /// The index of the media type.
    pub(crate) media: usize,
    /// A multipart body is an object without its files.
    pub(crate) value: Value,
}

impl Sent {
    /// The parameters that the request has.
    pub(crate) fn parameters_of<'s>(
        &'s self,
        operation: &'s Operation,
    ) -> impl Iterator<Item = (&'s Parameter, &'s Value)> {
        let all = operation.parameters.iter().zip(&self.parameters);
        all.filter_map(|(parameter, value)| Some((parameter, value.as_ref()?)))
    }

    /// The values in the path as text, from left to right. `None` if one could not be read.
    pub(crate) fn ids(&self, operation: &Operation) -> Option<Vec<String>> {
        let id = |name: &str| {
            let mut parameters = self.parameters_of(operation);
            let (_, value) =
                parameters.find(|(one, _)| one.place == Place::Path && one.name.wire == name)?;
            Some(scalar(value).unwrap_or_else(|| value.to_string()))
        };
        operation.path.parameters().map(id).collect()
    }

    /// Returns true if the body or the query sets `stream` to true, whether or not the document
    /// declares that name.
    pub(crate) fn asks_for_stream(&self, query: &str) -> bool {
        let is_true = |text: &str| text.eq_ignore_ascii_case("true");
        let property = self.body.as_ref().and_then(|body| body.value.get("stream"));
        property.is_some_and(|value| {
            value.as_bool() == Some(true) || value.as_str().is_some_and(is_true)
        }) || form_urlencoded::parse(query.as_bytes())
            .any(|(name, value)| name == "stream" && is_true(&value))
    }
}
