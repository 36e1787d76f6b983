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
//! # Compatibility
//!
//! A crate that a release has generated compiles with every later version of 0.1. The macros and
//! other items that it calls are hidden from this documentation; they are meant for the generator,
//! not for your code.
//!
//! [axum]: https://docs.rs/axum

#![warn(missing_docs)]

// Each part imports only from the lower ones, which `cargo xtask tidy` checks. From low to high:
// clock, json, types, message, propagation, server, client, webhooks, private, legacy.
#[cfg(feature = "client")]
pub mod client;
mod clock;
mod json;
mod legacy;
#[cfg(any(feature = "client", feature = "server"))]
#[doc(hidden)]
pub mod message;
mod private;
#[cfg(any(feature = "client", feature = "server"))]
pub mod propagation;
#[cfg(feature = "server")]
pub mod server;
mod types;
#[cfg(any(feature = "client", feature = "server"))]
pub mod webhooks;

pub use json::{
    Decode, DecodeError, Encode, Invalid, Json, JsonObject, SyntaxError, Violation, ViolationKind,
    decode, decode_tolerantly, encode, encode_to_string,
};
pub use types::{Base64, Cursor, Date, DateTime, Decimal, Duration, Optional, Time, Uri};
pub use uuid::Uuid;

#[cfg(any(feature = "client", feature = "server"))]
#[doc(inline)]
pub use {
    message::body::{Body, BodyError, PassedResponse},
    message::streams::{Event, Events, Lines},
    message::{Effect, Retry, RetryWhen},
    types::{ConstraintError, Unchecked},
};

#[doc(hidden)]
pub use {legacy::root::*, private::names as __private, private::root::*};
