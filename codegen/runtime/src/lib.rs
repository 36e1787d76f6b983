//! Runtime of the servers and clients that Counterpart generates from OpenAPI documents.
//!
//! A generated crate contains the types of a contract, one trait with its operations, one closed
//! error enum per operation, and a client. This crate contains what is the same for every contract:
//! it routes and validates requests, sends errors in the contract's format, and checks every
//! response that a client receives. Generated crates re-export it as `counterpart`, so programs do
//! not have to depend on it themselves.
//!
//! The examples below use the crate `provisioner`, generated from a contract for services that
//! create cloud resources.
//!
//! # Implementing a server
//!
//! Implement the generated trait, convert the generated router into a [`Service`](server::Service),
//! and serve it with [`serve`](server::serve()), with [axum], or with anything else that accepts a
//! tower service:
//!
//! ```no_run
//! use provisioner::server::{Provisioner, Router};
//!
//! async fn serve(handlers: impl Provisioner) -> std::io::Result<()> {
//!     let service = Router { provisioner: handlers }.into_service();
//!     let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await?;
//!     counterpart::server::serve(listener, service).await
//! }
//! ```
//!
//! Each method receives a [`Call`](server::Call) and the validated request, and returns a response
//! or a [`Failure`](server::Failure): one of the errors that the contract lists for this operation,
//! or an internal failure. Nothing else compiles. `?` converts both:
//!
//! ```
//! use counterpart::server::{Call, Failure};
//! use provisioner::operations::{GetOperationError, GetOperationRequest, GetOperationResponse};
//! use provisioner::types::{OperationId, OperationOutcome};
//!
//! async fn get_operation(
//!     _: Call,
//!     request: GetOperationRequest,
//! ) -> Result<GetOperationResponse, Failure<GetOperationError>> {
//!     let outcome = find(&request.operation_id)?.ok_or(GetOperationError::NotFound)?;
//!     Ok(GetOperationResponse::Ok(outcome))
//! }
//!
//! fn find(id: &OperationId) -> std::io::Result<Option<OperationOutcome>> {
//!     // ...
//! #   let _ = id;
//! #   Ok(None)
//! }
//! ```
//!
//! Invalid requests never reach a handler. The contract defines in which order they are checked,
//! and which response the client receives.
//!
//! # Calling a server
//!
//! A generated client sends its requests over a [`Transport`](client::Transport): a
//! [`ReqwestTransport`](client::ReqwestTransport), or in tests the service itself, without a
//! network:
//!
//! ```
//! use counterpart::client::{CallError, ReqwestTransport};
//! use provisioner::client::Client;
//! use provisioner::operations::{GetOperationError, GetOperationRequest, GetOperationResponse};
//! use provisioner::types::{OperationId, OperationOutcome};
//!
//! async fn outcome(operation_id: OperationId) -> Option<OperationOutcome> {
//!     let client = Client::new(ReqwestTransport::new("http://localhost:8080"), provisioner::version::V0_2_0);
//!     match client.get_operation(&GetOperationRequest { operation_id }).await {
//!         Ok(GetOperationResponse::Ok(outcome)) => Some(outcome),
//!         Err(CallError::Problem(GetOperationError::NotFound)) => None,
//!         Err(error) => panic!("{error}"),
//!     }
//! }
//! ```
//!
//! # Features
//!
//! A generated crate enables the features that its contract needs. Without any, only JSON is
//! supported, and the dependencies are small.
//!
//! | Feature | Adds | Dependencies |
//! |---|---|---|
//! | `server` | [`server`] | axum, tokio |
//! | `serve` | [`serve`](server::serve()), an HTTP server for production | hyper, prometheus-client |
//! | `cursors` | encrypted cursors for paged lists | chacha20poly1305 |
//! | `client` | [`client`], with any transport | http, tokio |
//! | `plain-http` | `PlainHttpTransport`, without TLS | hyper |
//! | `reqwest` | [`ReqwestTransport`](client::ReqwestTransport) | reqwest, and with it hyper |
//! | `reqwest-middleware` | `MiddlewareTransport` | reqwest, reqwest-middleware |
//! | `oauth2` | `OAuth2`: client credentials and refresh tokens | oauth2, serde |
//! | `pattern` | the keyword `pattern` | regex, the largest dependency of contracts without HTTP |
//! | `xml` | XML bodies | quick-xml |
//! | `serde` | `Serialize` and `Deserialize` for all generated types | serde |
//! | `via-serde` | types of yours for schemas, which are converted with serde | serde, serde_json |
//!
//! # Macros
//!
//! The macros of this crate are the language of generated code. A type such as
//! `pub name: String = required "name" text(1, 64)` shows its JSON form and its constraints at a
//! glance. Their interface may change with every version of the generator, so do not call them in
//! other code.
//!
//! [axum]: https://docs.rs/axum

#![warn(missing_docs)]

mod array;
mod ask;
mod assertion;
#[cfg(any(feature = "client", feature = "server"))]
mod body;
#[cfg(any(feature = "client", feature = "server"))]
mod body_watch;
#[cfg(feature = "serde")]
mod bridge;
mod budget;
#[cfg(feature = "client")]
pub mod client;
mod clock;
mod comparison;
mod compatibility;
mod cursor;
mod decode;
mod enumeration;
mod error_text;
mod format_types;
#[cfg(any(feature = "client", feature = "server"))]
mod http_macros;
mod json;
mod legacy;
mod macros;
mod map;
mod members;
mod merge;
#[cfg(any(feature = "client", feature = "server"))]
#[doc(hidden)]
pub mod message;
mod named_event;
mod notes;
mod number;
#[doc(hidden)]
pub mod own;
mod pattern;
mod pin;
mod private;
#[cfg(any(feature = "client", feature = "server"))]
pub mod propagation;
mod repair;
mod same;
mod scan;
#[cfg(feature = "server")]
pub mod server;
mod short;
mod stack;
#[cfg(any(feature = "client", feature = "server"))]
mod streams;
mod tape;
mod tolerance;
#[cfg(any(feature = "client", feature = "server"))]
mod unchecked;
mod union;
mod unique;
mod value;
mod violation;
#[cfg(any(feature = "client", feature = "server"))]
pub mod webhooks;
mod writer;

/// Used by the macros and by generated code; not covered by semantic versioning.
#[doc(hidden)]
pub mod __private {
    #[cfg(feature = "serde")]
    pub mod bridge {
        pub use crate::bridge::*;
    }
    pub use crate::named_event::{EventKind, NamedEvent, decode_event, encode_event};
    pub use crate::private::*;
    pub use crate::tape::Tape;
    pub use crate::union::{OpenUnion, ReadVariant, SchemaId, UnionRule, Variants};
}

#[cfg(any(feature = "client", feature = "server"))]
pub use {
    body::{Body, BodyError, PassedResponse},
    message::{Effect, Retry, RetryWhen},
    streams::{Event, Events, Lines},
    unchecked::{ConstraintError, Unchecked},
};

pub use cursor::Cursor;
pub use decode::{Decode, decode, decode_tolerantly};
pub use format_types::{Base64, Date, DateTime, Duration, Time, Uri};
pub use json::{Json, JsonObject};
pub use uuid::Uuid;
pub use value::Value;
pub use violation::{DecodeError, Invalid, SyntaxError, Violation, ViolationKind};
pub use writer::{Encode, Writer, encode, encode_to_string};

// only generated code uses these
#[doc(hidden)]
pub use {
    array::{Items, Positions, Unique},
    assertion::{Assertion, Rules},
    counterpart_formats::Format,
    decode::{read, read_texts},
    map::Names,
    members::Members,
    number::Number,
    pattern::{Pattern, Text},
    pin::Pin,
    union::Selector,
    value::{JsonType, Kind},
};

#[doc(hidden)]
pub use legacy::root::*;
