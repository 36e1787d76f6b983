//! Compares generated decoding with the `jsonschema` crate.
//!
//! [`Bodies`] generates valid bodies from a contract's document. [`compare`] applies one fault to
//! each and gives the result to the generated type and to the [`Oracle`]. Generated code must never
//! accept what the oracle rejects. It may reject more, but only for the reasons listed in
//! [`Stricter`].

#![allow(clippy::panic, reason = "a harness over documents of this repository fails by panicking")]

mod body;
mod compare;
mod conjunction;
mod document;
mod fault;
mod judge;
mod number;
mod oracle;
mod place;
mod report;
mod same;
mod stricter;
mod table;
mod write;

pub use body::{Bodies, Extent};
pub use compare::{Amount, compare, compare_large};
pub use conjunction::Conjunction;
pub use counterpart_conform::{Random, Regular, stretched};
pub use document::Document;
pub use fault::{Fault, faults};
pub use judge::Judge;
pub use oracle::{Oracle, read};
pub use place::{Place, places};
pub use report::{Answers, Difference, Kind, Report};
pub use same::is_same;
pub use stricter::Stricter;
pub use table::{Type, recode};
pub use write::{Instead, escaped, write};
