//! A successful response, and the values that links take from it.

use counterpart_model::{Operation, Place};
use counterpart_values::json::scalar;
use counterpart_values::names::{is_id, is_secret, stem};
use counterpart_values::resources::{
    Address, ENVELOPES, ItemPath, item_paths, last_segment, lists_in,
};
use serde_json::Value;

use crate::client::Response;
use crate::draft::Draft;
use crate::hints::Link;

/// Maximum number of items that are taken from an array in a response.
const MAX_LISTED: usize = 100;

/// A successful response, with its request.
pub(crate) struct Success<'s, 'c> {
    pub(crate) draft: &'s Draft<'c>,
    pub(crate) response: &'s Response,
    /// `null` if it is not JSON.
    pub(crate) body: Value,
    /// True if the request could have changed an existing resource, which the user has allowed.
    pub(crate) may_have_replaced: bool,
}

impl Success<'_, '_> {
    /// The first items of the arrays in the body.
    pub(crate) fn listed(&self) -> impl Iterator<Item = &Value> {
        lists_in(&self.body).into_iter().flat_map(|items| items.iter().take(MAX_LISTED))
    }

    /// The name and the value of the property that has the id of the resource in the body, which
    /// may be wrapped.
    pub(crate) fn id(&self) -> Option<(&String, &Value)> {
        let members = self.body.as_object()?;
        let wrapped = members
            .iter()
            .filter(|(name, _)| members.len() == 1 || ENVELOPES.contains(&name.as_str()));
        let inner = wrapped.filter_map(|(_, inner)| inner.as_object()).flatten();
        let mut ids: Vec<_> = members.iter().chain(inner).collect();
        ids.retain(|(name, id)| {
            is_id(name) && !is_secret(name) && (id.is_string() || id.is_number())
        });
        if let Some(plain) =
            ids.iter().find(|(name, _)| ["id", "uuid"].contains(&stem(name).as_str()))
        {
            return Some(*plain);
        }

        // `{"silenceID": …}` is all that some servers respond. Next to the properties of a
        // resource, such a name is more likely a reference.
        let is_alone = members.len() == 1 && ids.len() == 1;
        let is_new = |id: &Value| scalar(id).is_some_and(|id| !self.has_sent(&id));
        let noun = stem(last_segment(self.draft.layout.operation));
        ids.into_iter()
            .find(|(name, id)| (is_alone && is_new(id)) || stem(name) == format!("{noun}id"))
    }

    /// Whether a parameter or a property of the request has this value.
    pub(crate) fn has_sent(&self, text: &str) -> bool {
        let fields = self.draft.fields().into_iter().filter_map(|(_, value)| scalar(value));
        fields.chain(self.draft.ids()).any(|sent| sent == text)
    }

    /// The named values of the request outside its path, as an object.
    pub(crate) fn sent(&self) -> Value {
        self.draft.fields().into_iter().map(|(name, value)| (name, value.clone())).collect()
    }

    pub(crate) fn linked_address(&self, link: &Link, target: &Operation) -> Option<Address> {
        let paths = item_paths(target);
        let own = self.draft.ids();
        let id = |(at, path): (usize, &ItemPath)| match link
            .values
            .iter()
            .find(|(name, _)| *name == path.parameter)
        {
            Some((_, expression)) => self.evaluate(expression),
            None => own.get(at).cloned(),
        };
        let ids: Vec<String> = paths.iter().enumerate().map(id).collect::<Option<_>>()?;
        Some(Address::new(paths.last()?, &ids))
    }

    /// The value of a constant, a runtime expression, or a text with expressions in braces.
    pub(crate) fn evaluate(&self, expression: &Value) -> Option<String> {
        let text = scalar(expression)?;
        if text.starts_with('$') {
            return self.look_up(&text);
        }
        let mut pieces = text.split("{$");
        let start = pieces.next()?.to_owned();
        pieces.try_fold(start, |text, piece| {
            let (expression, rest) = piece.split_once('}')?;
            Some(text + &self.look_up(&format!("${expression}"))? + rest)
        })
    }

    fn look_up(&self, expression: &str) -> Option<String> {
        if let Some(pointer) = expression.strip_prefix("$response.body") {
            return scalar(self.body.pointer(pointer.trim_start_matches('#'))?);
        }
        if let Some(name) = expression.strip_prefix("$response.header.") {
            return self.response.header(&name.to_lowercase()).map(str::to_owned);
        }
        if let Some(pointer) = expression.strip_prefix("$request.body") {
            return scalar(self.draft.body()?.pointer(pointer.trim_start_matches('#'))?);
        }
        let (place, name) = expression.strip_prefix("$request.")?.split_once('.')?;
        let places = [("path", Place::Path), ("query", Place::Query), ("header", Place::Header)];
        let (_, place) = places.into_iter().find(|(known, _)| *known == place)?;
        let mut inputs = self.draft.present();
        scalar(
            inputs
                .find(|(input, _)| input.is_in(place) && input.name.eq_ignore_ascii_case(name))?
                .1,
        )
    }
}
