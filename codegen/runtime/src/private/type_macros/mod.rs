//! The macros that declare generated types.
//!
//! A program calls constructors, `Debug` and the like for few of its types. With `inline`, the
//! others get no machine code.

mod enums;
mod events;
mod newtypes;
mod object;
mod unions;

/// The assertions of `where [...]`. They are a static because they may refer to patterns, which are
/// statics.
#[doc(hidden)]
#[macro_export]
macro_rules! __rules {
    ($($rule:tt)*) => {{
        static RULES: $crate::Rules = &[$($rule)*];
        RULES
    }};
}
