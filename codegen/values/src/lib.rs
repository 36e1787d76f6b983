//! JSON values for the types of a contract. This crate knows the model, but neither documents nor
//! HTTP.
//!
//! ```
//! use counterpart_model::{Text, Type, Types};
//! use counterpart_values::{Sampler, Side, Validator};
//!
//! let (types, ty) = (Types::default(), Type::Text(Text { max_length: Some(3), ..Text::default() }));
//! let validator = Validator::new(&types, Side::Request);
//! assert!(validator.check(&ty, &Sampler::new(&types, 1).value(&ty).unwrap()).is_ok());
//! assert_eq!(validator.check(&ty, &7.into()).unwrap_err().message, "must be a string, not a number");
//! ```
//!
//! | type or function | task |
//! |---|---|
//! | [`Validator`] | checks a value against a type, and explains the first violation |
//! | [`Sampler`] | generates valid values |
//! | [`cases()`] | derives values with exactly one fault, and valid ones at the limits |
//! | [`witness`] | finds a value that an old version of a contract accepts and a new one rejects |
//!
//! Three modules propose changes of a value, and leave the verdict to the [`Validator`].
//! [`cases()`] ignores the type and searches for limits. [`vary`] follows the type, and names the
//! purpose of each change. [`witness`] compares the limits of two types.
//!
//! The modules that the table does not list serve `counterpart-conform` and `counterpart-mock`, and
//! may change in any release.

#![warn(missing_docs)]

pub mod bodies;
mod budget;
pub mod build;
mod cases;
pub mod fault;
pub mod json;
pub mod names;
pub mod numerals;
mod random;
mod regular;
pub mod resources;
mod sampler;
pub mod union;
mod validator;
pub mod vary;
pub mod witness;

pub use cases::{Case, cases};
pub use random::Random;
pub use regular::{Regular, stretched};
pub use sampler::{LONGEST, Sampler, uuid};
pub use validator::{Side, Validator, Violation};
