//! The macros that declare generated types.

mod enums;
mod events;
mod newtypes;
mod object;
mod unions;

/// The assertions of `where [...]`. They are a static because they may refer to patterns, which are statics.
#[doc(hidden)]
#[macro_export]
macro_rules! __rules {
    ($($rule:tt)*) => {{
        static RULES: $crate::Rules = &[$($rule)*];
        RULES
    }};
}
