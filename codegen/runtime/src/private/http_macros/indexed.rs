//! Tables whose entries are referred to by name.

/// Declares a table. `Table::entries()` has the values, and `Table::NAME` is the index of one.
///
/// No index is written out, so a new entry changes no line that refers to another.
#[doc(hidden)]
#[macro_export]
macro_rules! indexed {
    ($(#[$meta:meta])* struct $table:ident: $entry:ty { $($name:ident = $value:expr,)* }) => {
        $(#[$meta])*
        struct $table;

        #[allow(dead_code, non_camel_case_types, clippy::upper_case_acronyms, reason = "the names are those of constants")]
        const _: () = {
            enum Index { $($name,)* }

            impl $table {
                $(const $name: usize = Index::$name as usize;)*

                const fn entries() -> &'static [$entry] { &[$($value),*] }
            }
        };
    };
}
