//! Macros that declare requests, responses and problems.
//!
//! They are expanded thousands of times in large contracts, so they avoid everything that is
//! expensive for rustc: `const` blocks, attributes for each operation, `?`, and nested macros.
//! Parameters that some operations leave unused start with `_`.
//!
//! # Operations and problems
//!
//! In a field of `request!`, before `=>` is the place of a value in the message, and after it how
//! the value is decoded.
//!
//! | text | meaning |
//! |---|---|
//! | `[["bearer"]]` | the alternatives of `security`, each with its schemes |
//! | `problems!`, `by "code"` | the responses of the error enum above it, whose variant is selected by the status and this property |
//! | `status NotFound` | this variant converts from `status::NotFound` |
//! | `body Conflict(types::Reason)` | only this variant has that body, so `?` converts it |
//! | `json(…).plain_string()` | the kind of a body that is a string, which a server may send without quotes |
//! | `closed` in `multipart!` | a server refuses other parts |
//! | `group` in `conversions!` | error enums that `?` converts into each other, if their variants follow after `with` |
//! | `from { GetPetError }` | the group that begins with this enum has no other errors, so `?` converts it into this one |
//! | `shows detail` | `Display` of the problem includes this field |
//! | `says detail` | the same, and `new` takes only this field |
//! | `pin`, `code`, `instance` | properties of a problem that the runtime fills in |
//!
//! # Calls
//!
//! `call!` declares a type for each operation, which the method of the client returns. Each line
//! between the braces is a setter, with the field of the request that it sets. `output` is the
//! value that awaiting the call gives. The macro `generated_client!` declares the client, with the
//! methods that all clients have.
//!
//! # Tables of the server
//!
//! | text | meaning |
//! |---|---|
//! | `(Fault::TooLarge, Prepared::BODY_TOO_LARGE)` | the response with which the operation rejects a body that is too large |
//! | `Prepared::BAD_REQUEST_3FA2` | a response without an error code, named after its status and a checksum of its content |
//! | `security: &[&[(Schemes::OAUTH, &["read"])]]` | the alternatives of `security`, each with its schemes and their scopes |

mod bodies;
#[cfg(feature = "client")]
mod client;
mod documented_errors;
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

/// Returns an operation's static `Adapter`, given its request type and its handler's result type.
/// If the handler returns only a body, a third argument turns that into the response.
#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! adapter {
    ($request:ty, $result:ty $(,)?) => {
        $crate::adapter!($request, $result, ::std::convert::identity)
    };
    ($request:ty, $result:ty, $wrap:expr $(,)?) => {{
        static ADAPTER: $crate::server::Adapter<$request, $result> =
            $crate::server::Adapter::new(|context, result| {
                $crate::server::encode_result(context, result, $wrap)
            });
        &ADAPTER
    }};
}

/// Lets handlers use `?` for types that are the body of a problem.
#[cfg(feature = "server")]
#[doc(hidden)]
#[macro_export]
macro_rules! problem_bodies {
    ($($name:ty),* $(,)?) => {
        $(#[diagnostic::do_not_recommend]
        impl<E: From<$name>> From<$name> for $crate::server::Failure<E> {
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
