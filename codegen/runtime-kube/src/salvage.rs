//! Finds the part of an object that a type of k8s-openapi can hold, so that one odd value does not
//! hide the others.

use counterpart_core::formats::json_pointer;
use serde_json::{Map, Value, json};

pub(crate) struct Salvage {
    /// The part that has been taken so far. The type can always hold it.
    pub(crate) usable: Value,
    pub(crate) fits: fn(&Value) -> bool,
}

impl Salvage {
    /// `object` is the JSON pointer of the place for the properties.
    pub(crate) fn take_properties(&mut self, object: &str, properties: &Map<String, Value>) {
        for (name, value) in properties {
            let pointer = format!("{object}/{}", json_pointer::escape(name));
            self.take(&pointer, value, |usable, value| {
                if let Some(Value::Object(properties)) = usable.pointer_mut(object) {
                    properties.insert(name.clone(), value);
                }
            });
        }
    }

    /// A list keeps its length, because its items are later matched with those of the original by
    /// their index.
    fn take_items(&mut self, list: &str, items: &[Value]) {
        for (index, item) in items.iter().enumerate() {
            let pointer = format!("{list}/{index}");
            self.take(&pointer, item, |usable, item| {
                if let Some(place) = usable.pointer_mut(&pointer) {
                    *place = item;
                }
            });
        }
    }

    /// Takes a whole value, or else an empty one of its shape and then its parts.
    fn take(&mut self, pointer: &str, value: &Value, put: impl Fn(&mut Value, Value)) {
        let mut try_put = |value: Value| {
            let mut attempt = self.usable.clone();
            put(&mut attempt, value);
            (self.fits)(&attempt).then(|| self.usable = attempt).is_some()
        };
        if try_put(value.clone()) {
            return;
        }
        match value {
            Value::Object(properties) if try_put(json!({})) => {
                self.take_properties(pointer, properties);
            }
            Value::Array(items) => {
                let mut blanks = [json!({}), json!(""), json!(0)].into_iter();
                if blanks.any(|blank| try_put(vec![blank; items.len()].into())) {
                    self.take_items(pointer, items);
                }
            }
            _ => {}
        }
    }
}
