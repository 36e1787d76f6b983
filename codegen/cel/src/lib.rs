//! Support for [protovalidate](https://protovalidate.com)'s CEL rules.
//!
//! This crate is a part of Counterpart. The generator compiles each expression to report its
//! faults, and `counterpart-grpc` compiles it in the same way to evaluate it.
//!
//! The crate `cel` parses and interprets. These files add what it lacks:
//!
//! | file | adds |
//! |---|---|
//! | `program.rs` | the variables of a rule, and the meaning of its result |
//! | `types.rs`, `check.rs`, `signatures.rs` | types, so that a wrong field is found early |
//! | `literals.rs` | the same for a wrong duration, time or time zone |
//! | `input.rs`, `message.rs` | the values of Protocol Buffers |
//! | `functions.rs`, `patterns.rs` | protovalidate's functions, and patterns of RE2 |
//! | `budget.rs`, `metering.rs` | a cost for all work that grows with the request |

mod budget;
mod check;
mod error;
mod functions;
mod input;
mod literals;
mod message;
mod metering;
mod patterns;
mod program;
mod signatures;
mod types;

pub use budget::Budget;
pub use error::{CompileError, EvaluationError};
pub use input::{Input, Scalar, This};
pub use program::{Predefined, Program, Verdict};
pub use types::Subject;

/// A value of the interpreter that borrows nothing.
type Value = Box<dyn cel::common::value::Val>;
