//! Message validation using the contract's [protovalidate] rules and `google.api.field_behavior`
//! annotations.
//!
//! The generated `validation` module implements [`Validate`] for every message that has rules,
//! either directly or in nested messages. Generated servers validate each request before calling
//! its handler. Clients can also validate a request before sending it:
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
// Only for generated code.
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

/// Only for generated code.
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

/// A message with validation rules. Implemented by generated code.
pub trait Validate {
    /// Checks all rules and returns any violations.
    ///
    /// Validating a valid message doesn't allocate, except for the first uses of a pattern,
    /// `unique` on more than 32 items, wrappers such as `Int32Value` that can be structs, and CEL
    /// rules.
    fn validate(&self) -> Result<(), Violations> {
        let mut checker = checker::Checker::default();
        self.check(&mut checker);
        checker.finish()
    }

    /// Like [`validate`](Self::validate), but overrides the default CEL budget of 1,000,000 steps.
    /// A step is an operand, an operator, a call, a list or map item, or 64 bytes of text.
    ///
    /// Macros such as `all` are charged up front for every item, based on the length of the
    /// condition. Encoding a message for its rules costs one step per 32 bytes. Each message passed
    /// to a rule costs at least 5 steps. Deeply nested fields, `format` and patterns taken from the
    /// request cost extra.
    ///
    /// | Rule | Approximate limit with the default budget |
    /// |---|---|
    /// | `this.matches('^[a-z]+$')` | 32 MB of text |
    /// | `this.name.matches(this.pattern)` | 190 calls |
    /// | `this.all(n, n > 0)` | 200,000 items |
    /// | `this.all(n, n in this)` | 1,000 items |
    ///
    /// The budget doesn't account for the size of regular expressions in the proto. As with the
    /// standard `pattern` rule, matching time is proportional to the input length, and increases
    /// with large repetition counts such as `a.{900}b`.
    ///
    /// The server compiles each expression once, on first use. The same goes for patterns that are
    /// literals or come from `rule`.
    ///
    /// A request stream yields between messages once they've used 10,000 steps, so it doesn't block
    /// a thread any longer than a single request does.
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
