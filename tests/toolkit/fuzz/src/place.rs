//! All places of a body, with the schemas that apply there.

use counterpart_core::formats::json_pointer;
use serde_json::Value;

use crate::{Conjunction, Document, Judge};

#[derive(Debug, Clone)]
pub struct Place<'d> {
    /// A JSON pointer.
    pub pointer: String,
    /// The schemas that apply in every body.
    pub all: Conjunction<'d>,
    /// The schemas that apply in this body, including branches of conditions.
    pub held: Conjunction<'d>,
}

/// Only this many items at each end of an array are visited.
const ENDS: usize = 2;

/// All places, outer ones first.
pub fn places<'d>(
    document: &'d Document,
    schema: &'d Value,
    body: &Value,
    judge: &mut Judge,
) -> Vec<Place<'d>> {
    let mut walk = Walk { document, judge, places: Vec::new() };
    walk.visit(body, String::new(), &[schema], &[schema]);
    walk.places
}

struct Walk<'d, 'j> {
    document: &'d Document,
    judge: &'j mut Judge,
    places: Vec<Place<'d>>,
}

impl<'d> Walk<'d, '_> {
    fn visit(&mut self, value: &Value, pointer: String, all: &[&'d Value], held: &[&'d Value]) {
        let all = Conjunction::certain(self.document, all);
        let held = Conjunction::held(self.document, held, value, self.judge);
        let inner = |step: &str| format!("{pointer}/{}", json_pointer::escape(step));
        let at = self.places.len();
        match value {
            Value::Array(items) => {
                for (index, item) in items.iter().enumerate() {
                    if index < ENDS || index + ENDS >= items.len() {
                        self.visit(item, inner(&index.to_string()), &all.items(), &held.items());
                    }
                }
            }
            Value::Object(members) => {
                for (name, member) in members {
                    self.visit(member, inner(name), &all.member(name), &held.member(name));
                }
            }
            _ => {}
        }
        self.places.insert(at, Place { pointer, all, held });
    }
}
