//! The values inside an array or an object. A value of another kind has none.

use crate::json::{Kind, Value};
use std::borrow::Cow;

impl<'t> Value<'t> {
    pub(crate) fn elements(self) -> impl Iterator<Item = Self> {
        let nodes = (self.kind() == Kind::Array).then(|| self.tape.elements(self.node));
        nodes.into_iter().flatten().map(move |node| self.at(node))
    }

    pub(crate) fn properties(self) -> impl Iterator<Item = (Cow<'t, str>, Self)> {
        let keys = (self.kind() == Kind::Object).then(|| self.tape.keys(self.node));
        keys.into_iter().flatten().map(move |key| (self.tape.str(key), self.at(key + 1)))
    }

    /// The value that a JSON pointer refers to.
    #[cfg(any(feature = "client", feature = "server"))]
    pub(crate) fn at_pointer(self, pointer: &str) -> Option<Self> {
        pointer.split('/').skip(1).try_fold(self, |value, token| match value.kind() {
            Kind::Array => value.elements().nth(token.parse().ok()?),
            Kind::Object => value.get(&counterpart_core::formats::json_pointer::unescape(token)),
            _ => None,
        })
    }
}
