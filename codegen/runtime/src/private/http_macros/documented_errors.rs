//! The macros for `DocumentedError`, the enum of all errors that a client's contract documents.

/// Adds `from_error` to the enum, which is declared next to the call.
///
/// ```text
/// documented_errors! {
///     impl DocumentedError for crate::client::Client {
///         NotFound = 404,
///         Stale(crate::problem::Stale),
///     }
/// }
/// ```
#[doc(hidden)]
#[macro_export]
macro_rules! documented_errors {
    (impl $name:ident for $client:ty {
        $($(#[$condition:meta])* $variant:ident $(($problem:ty))? $(= $status:literal)?,)*
    }) => {
        impl $name {
            /// Returns the documented error that a call failed with, whatever its operation.
            ///
            /// Returns `None` if the error comes from another contract's client, or if the contract
            /// doesn't document it, as with a timeout. Use `error.kind()` to handle those.
            pub fn from_error<E>(error: &$crate::client::Error<E>) -> Option<Self> {
                let _stored = $crate::client::Error::stored_problem::<$client>(error)?;
                $($(#[$condition])* {
                    $(if let Some(problem) = _stored.coded::<$problem>() { return Some(Self::$variant(problem)); })?
                    $(if _stored.is_codeless(stringify!($status)) { return Some(Self::$variant); })?
                })*
                None
            }
        }
    };
}

/// Implements `Response::coded_problem`, given an error enum's variants with and without a code.
///
/// An enum without codes keeps the default, which saves rustc a function per operation.
#[doc(hidden)]
#[macro_export]
macro_rules! __coded_problem {
    ([] $codeless:tt) => {};
    ([$($coded:ident)+] [$($codeless:ident)*]) => {
        #[inline]
        fn coded_problem(error: &Self) -> Option<&dyn ::std::any::Any> {
            match error {
                $(Self::$coded(problem) => Some(problem),)+
                $(Self::$codeless { .. } => None,)*
            }
        }
    };
}
