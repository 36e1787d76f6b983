//! The tree of a document.

use counterpart_core::formats::json_pointer;
use serde_json::{Number, Value as Json};

use crate::Position;

#[derive(Debug, Clone, PartialEq)]
pub struct Node {
    pub at: Position,
    pub value: Value,
}

#[derive(Debug, Clone, PartialEq)]
pub enum Value {
    Null,
    Flag(bool),
    Number(Number),
    Text(String),
    List(Vec<Node>),
    Map(Vec<Entry>),
}

/// A key of a mapping with its value.
#[derive(Debug, Clone, PartialEq)]
pub struct Entry {
    pub name: String,
    pub at: Position,
    pub node: Node,
}

/// A scalar with a local tag, such as `!env NAME`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Tagged {
    /// The position of its [`Node`], or of its [`Entry`] if it is a key.
    pub at: Position,
    /// The tag with its `!`.
    pub tag: String,
    /// The scalar as it is written, even if it looks like a number.
    pub text: String,
}

impl Node {
    pub fn to_json(&self) -> Json {
        match &self.value {
            Value::Null => Json::Null,
            Value::Flag(flag) => Json::Bool(*flag),
            Value::Number(number) => Json::Number(number.clone()),
            Value::Text(text) => Json::String(text.clone()),
            Value::List(items) => items.iter().map(Self::to_json).collect(),
            Value::Map(entries) => {
                entries.iter().map(|entry| (entry.name.clone(), entry.node.to_json())).collect()
            }
        }
    }

    /// The position of the value at a JSON pointer (RFC 6901), or of the innermost existing value
    /// that contains it.
    pub fn locate(&self, pointer: &str) -> Position {
        let mut node = self;
        let mut at = self.at;
        for token in pointer.split('/').skip(1) {
            let token = json_pointer::unescape(token);
            let next = match &node.value {
                Value::Map(entries) => entries
                    .iter()
                    .find(|entry| entry.name == token)
                    .map(|entry| (&entry.node, entry.at)),
                Value::List(items) => token
                    .parse()
                    .ok()
                    .and_then(|index: usize| items.get(index))
                    .map(|item| (item, item.at)),
                _ => None,
            };
            let Some((inner, begins)) = next else { break };
            // A key is a better position than the first line below it.
            at = if matches!(inner.value, Value::List(_) | Value::Map(_)) {
                begins
            } else {
                inner.at
            };
            node = inner;
        }
        at
    }
}
