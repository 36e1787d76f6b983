//! Access to untyped objects, in which a missing value is the same as an empty one.

use serde_json::Value;

pub(crate) trait ValueExt {
    fn text(&self) -> &str;

    fn items(&self) -> &[Value];

    fn members(&self) -> impl Iterator<Item = (&String, &Value)>;

    /// Sets a member of an object, or removes it if the value is null or an empty list.
    fn set(&mut self, name: &str, value: impl Into<Value>);
}

impl ValueExt for Value {
    fn text(&self) -> &str {
        self.as_str().unwrap_or_default()
    }

    fn items(&self) -> &[Value] {
        self.as_array().map_or_default(Vec::as_slice)
    }

    fn members(&self) -> impl Iterator<Item = (&String, &Value)> {
        self.as_object().into_iter().flatten()
    }

    fn set(&mut self, name: &str, value: impl Into<Value>) {
        let value = value.into();
        if value.is_null() || value.as_array().is_some_and(Vec::is_empty) {
            self.as_object_mut().and_then(|members| members.remove(name));
        } else if self.is_object() || self.is_null() {
            self[name] = value;
        }
    }
}
