//! Checks messages against the rules of their contract: those of [protovalidate], and
//! `google.api.field_behavior`.
//!
//! The generated module `validation` implements [`Validate`] for each message that has rules,
//! directly or in the messages that it contains. Generated servers check each request before its
//! handler runs. A client can do so before it calls:
//!
//! ```
//! use counterpart_grpc::validation::Validate;
//!
//! fn print_violations(request: &impl Validate) {
//!     for violation in request.validate().err().iter().flatten() {
//!         // For example: `users[0].name`, `string.min_len`, `must be at least 3 characters`
//!         println!("{}, {}, {}", violation.field(), violation.rule_id(), violation.message());
//!     }
//! }
//! ```
//!
//! [protovalidate]: https://protovalidate.com

#[doc(hidden)]
mod bytes;
// Only for generated code. What a release has generated keeps compiling with all of 0.1.
#[cfg(feature = "cel")]
#[doc(hidden)]
pub mod cel;
#[doc(hidden)]
mod checker;
#[doc(hidden)]
mod collection;
#[doc(hidden)]
mod compare;
mod extern_messages;
#[doc(hidden)]
mod path;
#[doc(hidden)]
mod pattern;
#[doc(hidden)]
mod rule;
mod status;
#[doc(hidden)]
mod text;
pub(crate) mod update_mask;
mod violations;
#[doc(hidden)]
mod well_known;

pub use violations::{Violation, Violations};

/// Only for generated code. What a release has generated keeps compiling with all of 0.1.
#[doc(hidden)]
pub mod prelude {
    pub use prost_types::field_descriptor_proto::Type;

    pub use super::bytes::Bytes;
    pub use super::checker::{Checker, is_zero};
    pub use super::compare::Compare;
    pub use super::extern_messages::unwrapped;
    pub use super::path::Field;
    pub use super::pattern::Pattern;
    pub use super::rule::Group;
    pub use super::text::Text;
    pub use super::well_known::{Span, Time};
}

/// A message with rules. Implemented by generated code.
pub trait Validate {
    /// Checks all rules, and returns the violations.
    ///
    /// A valid message causes no allocation, except for the first uses of a pattern, for `unique`
    /// on more than 32 items, for wrappers such as `Int32Value` that can be structs, and for rules
    /// in CEL.
    fn validate(&self) -> Result<(), Violations> {
        let mut checker = checker::Checker::default();
        self.check(&mut checker);
        checker.finish()
    }

    /// Like [`validate`](Self::validate), with another budget than 1,000,000 steps for the rules in
    /// CEL. A step is an operand, an operator, a call, an item of a list or map, or 64 bytes of
    /// text.
    ///
    /// A macro such as `all` pays in advance for each item, by the length of its condition. A
    /// message is encoded for its rules, at one step for 32 bytes. Each message that a rule gets
    /// costs at least 5 steps, and deeply nested fields cost more than others. So do `format`, and
    /// a pattern that comes from the request.
    ///
    /// | rule | the default budget is enough for about |
    /// |---|---|
    /// | `this.matches('^[a-z]+$')` | 32 MB of text |
    /// | `this.name.matches(this.pattern)` | 190 calls |
    ///
    /// A server compiles an expression once, when it first uses it. The same holds for a pattern
    /// that is a literal, or is in `rule`.
    ///
    /// A request stream lets other tasks run between its messages, once they have taken 10,000
    /// steps, so it holds a thread no longer than one request.
    #[cfg(feature = "cel")]
    fn validate_with_budget(&self, steps: usize) -> Result<(), Violations> {
        let mut checker = checker::Checker::with_budget(steps);
        self.check(&mut checker);
        checker.finish()
    }

    #[doc(hidden)]
    fn check(&self, at: &mut checker::Checker);
}

impl<T: Validate + ?Sized> Validate for Box<T> {
    fn check(&self, at: &mut checker::Checker) {
        T::check(self, at);
    }
}
