//! The macros that declare generated types.
//!
//! A program calls constructors, `Debug` and the like for few of its types. With `inline`, the
//! others get no machine code.
//!
//! # Notation
//!
//! After the `=` of a field come its presence, its name in JSON, and the function that decodes it.
//!
//! | text | meaning |
//! |---|---|
//! | `closed` | other properties are refused |
//! | `pins("kind" = "git")` | a property with a constant value, which has no field |
//! | `skips("id")` | a property of the other direction, which is accepted and has no field |
//! | `undeclared` | a client's copy of the properties without a field, which still count as dropped |
//! | `implied_rest` | the map that `keep-undeclared-properties = true` adds |
//! | `text(1, 2000)`, `i64(1, 1000)`, `items(0, 10)` | the least and the greatest length, value or number of items |
//! | `value` | the field's type has its own declaration |
//! | `_if`, `_or_null` after a function | the property may be absent, or `null` |
//! | `SLUG_PATTERN` | a `pattern` of the declaration `Slug`, whose regular expression is at the end of the file |
//! | `where [...]` | keywords that no Rust type expresses, such as `not` |
//! | `tagged_union!`, `by "kind"` | the value of this property selects the variant |
//! | `untagged_union!`, `one_of` or `any_of` | the variants are tried |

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
