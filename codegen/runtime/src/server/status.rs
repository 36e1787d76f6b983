//! An error response type for each status code, for helpers shared by several operations.
//!
//! An operation's error enum implements `From` for each status that it declares. A helper lists the
//! statuses it returns as trait bounds, so calling it from an operation that's missing one is a
//! compile error:
//!
//! ```
//! use counterpart::server::{Failure, status};
//! # struct Reason { message: String }
//!
//! fn check<E>(id: i64, owner: &str) -> Result<(), Failure<E>>
//! where
//!     E: From<status::NotFound> + From<status::Forbidden<Reason>>,
//! {
//!     if id < 0 {
//!         return Err(status::NotFound.into());
//!     }
//!     if owner != "ada" {
//!         let reason = Reason { message: "the ticket has another owner".to_owned() };
//!         return Err(status::Forbidden.with(reason).into());
//!     }
//!     Ok(())
//! }
//! ```
//!
//! This conversion isn't available for responses with headers or multiple media types. For errors
//! with a code, use their types in the generated `problem` module the same way.

use super::handling::failure::Failure;

macro_rules! statuses {
    ($($name:ident = $text:literal,)*) => {$(
        #[doc = concat!("A `", $text, "` response, optionally with a body of type `B`.")]
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub struct $name<B = ()> {
            /// The response body.
            pub body: B,
        }

        #[doc = concat!("A `", $text, "` response without a body.")]
        #[expect(non_upper_case_globals, reason = "it is written like a unit struct")]
        pub const $name: $name = $name { body: () };

        impl $name {
            /// Adds a body to the response.
            pub fn with<B>(self, body: B) -> $name<B> {
                $name { body }
            }
        }

        #[diagnostic::do_not_recommend]
        impl<B, E: From<$name<B>>> From<$name<B>> for Failure<E> {
            fn from(response: $name<B>) -> Self {
                Self::Problem(response.into())
            }
        }
    )*};
}

statuses! {
    BadRequest = "400 Bad Request",
    Unauthorized = "401 Unauthorized",
    PaymentRequired = "402 Payment Required",
    Forbidden = "403 Forbidden",
    NotFound = "404 Not Found",
    MethodNotAllowed = "405 Method Not Allowed",
    NotAcceptable = "406 Not Acceptable",
    RequestTimeout = "408 Request Timeout",
    Conflict = "409 Conflict",
    Gone = "410 Gone",
    LengthRequired = "411 Length Required",
    PreconditionFailed = "412 Precondition Failed",
    ContentTooLarge = "413 Content Too Large",
    UriTooLong = "414 URI Too Long",
    UnsupportedMediaType = "415 Unsupported Media Type",
    RangeNotSatisfiable = "416 Range Not Satisfiable",
    ExpectationFailed = "417 Expectation Failed",
    MisdirectedRequest = "421 Misdirected Request",
    UnprocessableContent = "422 Unprocessable Content",
    Locked = "423 Locked",
    FailedDependency = "424 Failed Dependency",
    TooEarly = "425 Too Early",
    UpgradeRequired = "426 Upgrade Required",
    PreconditionRequired = "428 Precondition Required",
    TooManyRequests = "429 Too Many Requests",
    RequestHeaderFieldsTooLarge = "431 Request Header Fields Too Large",
    UnavailableForLegalReasons = "451 Unavailable For Legal Reasons",
    InternalServerError = "500 Internal Server Error",
    NotImplemented = "501 Not Implemented",
    BadGateway = "502 Bad Gateway",
    ServiceUnavailable = "503 Service Unavailable",
    GatewayTimeout = "504 Gateway Timeout",
    InsufficientStorage = "507 Insufficient Storage",
}
