//! The faults that are applied to valid bodies, each on its own.

mod array;
mod member;
mod number;
mod shape;
mod syntax;
mod text;

use serde_json::Value;

use crate::body::Bodies;
use crate::{Conjunction, Random};

#[derive(Debug, Clone, Copy)]
pub struct Fault {
    pub name: &'static str,
    pub apply: Apply,
}

/// How to apply a fault. The functions return `None` if it cannot be applied.
#[derive(Debug, Clone, Copy)]
pub enum Apply {
    /// Returns JSON text, valid or not, that replaces one value.
    Value(fn(&mut Case<'_, '_>) -> Option<String>),
    /// Returns text that replaces the whole body.
    Text(fn(&[u8], &mut Random) -> Option<Vec<u8>>),
}

/// A value that a fault is to be applied to.
#[derive(Debug)]
pub struct Case<'c, 'd> {
    pub value: &'c Value,
    /// The schemas that apply to the value in every body.
    pub all: &'c Conjunction<'d>,
    /// The schemas that apply to the value in this body, including branches of conditions.
    pub held: &'c Conjunction<'d>,
    /// Generates further values.
    pub bodies: &'c mut Bodies,
}

/// All faults.
pub fn faults() -> Vec<Fault> {
    [shape::FAULTS, member::FAULTS, number::FAULTS, text::FAULTS, array::FAULTS, syntax::FAULTS]
        .concat()
}

const fn value(name: &'static str, apply: fn(&mut Case<'_, '_>) -> Option<String>) -> Fault {
    Fault { name, apply: Apply::Value(apply) }
}

const fn text(name: &'static str, apply: fn(&[u8], &mut Random) -> Option<Vec<u8>>) -> Fault {
    Fault { name, apply: Apply::Text(apply) }
}

fn json(value: impl Into<Value>) -> String {
    value.into().to_string()
}
