//! Macros that declare requests, responses and problems.
//!
//! They are expanded thousands of times in large contracts, so they avoid everything that is
//! expensive for rustc: `const` blocks, attributes for each operation, `?`, and nested macros.
//! Parameters that some operations leave unused start with `_`.

mod bodies;
#[cfg(feature = "client")]
mod client;
mod field;
mod indexed;
mod multipart;
mod permissions;
mod problem;
mod problems;
mod request;
mod responses;

/// Expands to its argument if the feature `server` is enabled.
#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! __on_server {
    ($($item:tt)*) => { $($item)* };
}

#[cfg(not(feature = "server"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __on_server {
    ($($item:tt)*) => {};
}

/// Marks a function of an operation that every server needs, and a client only sometimes.
///
/// A function with `inline` gets no machine code unless it is used, so all that only clients need
/// of an operation has that attribute. With a server, it would move the work into every build of
/// the crate with the handlers.
#[cfg(not(feature = "server"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __inline_without_server {
    ($($function:tt)*) => { #[inline] $($function)* };
}

#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! __inline_without_server {
    ($($function:tt)*) => { $($function)* };
}

/// Lets handlers use `?` for types that are the body of a problem.
#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! problem_bodies {
    ($($name:ty),* $(,)?) => {
        $(impl<E: From<$name>> From<$name> for $crate::server::Failure<E> {
            fn from(body: $name) -> Self { Self::Problem(E::from(body)) }
        })*
    };
}

/// Expands to its argument if the feature `client` is enabled.
#[cfg(feature = "client")]
#[doc(hidden)]
#[macro_export]
macro_rules! __on_client {
    ($($item:tt)*) => { $($item)* };
}

#[cfg(not(feature = "client"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __on_client {
    ($($item:tt)*) => {};
}

/// Expands to its argument if the feature `serde` is enabled.
#[cfg(feature = "serde")]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_serde {
    ($($item:tt)*) => { $($item)* };
}

#[cfg(not(feature = "serde"))]
#[doc(hidden)]
#[macro_export]
macro_rules! __with_serde {
    ($($item:tt)*) => {};
}
