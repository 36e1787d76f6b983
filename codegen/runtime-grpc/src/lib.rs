//! Runtime support for the gRPC crates that Counterpart generates from Protocol Buffers.
//!
//! A generated crate contains one module per service. It also re-exports the [`standard`] module as
//! `grpc`, so you don't need to depend on this crate directly. The examples use a `spicedb` crate
//! generated from an authorization server's proto.
//!
//! # Implementing a service
//!
//! Implement `Handlers`, or `PartialHandlers` if you only serve some of the methods. Requests that
//! violate the proto's [validation rules](validation) never reach a handler. With `?`, a declared
//! error is returned to the caller, while any other error is logged and becomes `INTERNAL`.
//!
//! ```no_run
//! use spicedb::grpc::{self, Call, Failure};
//! use spicedb::schema_service::{self, ReadSchemaError};
//! use spicedb::types::authzed::api::v1::{ReadSchemaRequest, ReadSchemaResponse};
//!
//! struct SchemaFile;
//!
//! impl schema_service::PartialHandlers for SchemaFile {
//!     async fn read_schema(
//!         &self,
//!         _: Call,
//!         _: ReadSchemaRequest,
//!     ) -> Result<ReadSchemaResponse, Failure<ReadSchemaError>> {
//!         Ok(ReadSchemaResponse { text: std::fs::read_to_string("schema.zed")? })
//!     }
//! }
//!
//! # #[tokio::main]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let service = schema_service::service(SchemaFile);
//! let listener = tokio::net::TcpListener::bind("127.0.0.1:50051").await?;
//! grpc::server().add_service(service).serve_with_incoming(grpc::incoming(listener)).await?;
//! # Ok(())
//! # }
//! ```
//!
//! # Calling a service
//!
//! Create a client from a channel or, in tests, from the service itself:
//!
//! ```no_run
//! use spicedb::grpc;
//! use spicedb::schema_service::Client;
//! use spicedb::types::authzed::api::v1::ReadSchemaRequest;
//!
//! # #[tokio::main]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let client = Client::new(grpc::connect("http://127.0.0.1:50051").await?);
//! let response = client.read_schema(ReadSchemaRequest {}).await?;
//! println!("{}", response.into_inner().text);
//! # Ok(())
//! # }
//! ```
//!
//! # Strict services
//!
//! The items at the crate root are only for strict services: those that set the
//! `counterpart.v1.service` option and report errors with a message type defined in the contract.
//! These items run handlers under a deadline, send errors in the contract's format, and validate
//! every response a client receives. The examples below use a `plugin` crate generated from such a
//! contract.
//!
//! ## Implementing a strict service
//!
//! Implement the generated trait and add the service to a [tonic] server:
//!
//! ```no_run
//! async fn serve(provider: impl plugin::server::Provider) -> Result<(), tonic::transport::Error> {
//!     let address = "127.0.0.1:50051".parse().unwrap();
//!     let service = plugin::server::provider(provider);
//!     tonic::transport::Server::builder().add_service(service).serve(address).await
//! }
//! ```
//!
//! Each method receives a [`Call`] and the request, and returns either the response or one of the
//! errors the contract lists for that method. `?` converts a problem into the error type of any
//! method that lists it:
//!
//! ```
//! use counterpart_grpc::{Call, Outcome};
//! use plugin::operations::OutputsError;
//! use plugin::{problem, types};
//!
//! async fn outputs(call: Call, request: types::OutputsRequest) -> Result<types::OutputsResponse, OutputsError> {
//!     find_stack()?;
//!     Ok(types::OutputsResponse::default())
//! }
//!
//! fn find_stack() -> Result<(), problem::NotFound> {
//!     Err(problem::NotFound::new(Outcome::NothingChanged, "the stack does not exist"))
//! }
//! ```
//!
//! Each handler runs in its own task. When the caller disconnects or the deadline expires,
//! [`Call::cancelled`] completes and the handler has ten seconds to clean up. Panics are logged
//! without their message and reported to the caller as `INTERNAL`.
//!
//! ## Calling a strict service
//!
//! ```
//! use counterpart_grpc::{CallError, RetryPolicy};
//! use plugin::client::Client;
//! use plugin::operations::StatusError;
//! use plugin::types::{StatusRequest, StatusResponse};
//!
//! async fn status(channel: tonic::transport::Channel) -> Option<StatusResponse> {
//!     let client = Client::new(channel, plugin::version::V1_0_0);
//!     // Retries only errors that the contract marks as retryable.
//!     match RetryPolicy::default().run(|| client.status(StatusRequest::default())).await {
//!         Ok(status) => Some(status),
//!         Err(CallError::Problem(StatusError::NotFound(_))) => None,
//!         Err(error) => panic!("{error}"),
//!     }
//! }
//! ```
//!
//! [tonic]: https://docs.rs/tonic

#![warn(missing_docs)]
#![cfg_attr(docsrs, feature(doc_cfg))]

mod bindings;
mod call_labels;
mod coverage;
mod decoded_size;
mod descriptor_set;
mod field_guards;
mod frames;
mod interruption;
// Only for generated code.
#[cfg(feature = "serde")]
#[doc(hidden)]
pub mod json;
#[cfg(feature = "server")]
pub mod listener;
#[cfg(feature = "metrics")]
pub mod metrics;
pub mod propagation;
mod proxies;
mod receiving;
mod redacted;
#[cfg(feature = "rest")]
pub mod rest;
#[cfg(feature = "server")]
pub mod serving;
mod shared_port;
mod span;
pub mod standard;
mod strict;
mod timeout;
mod unread_body;
pub mod validation;
mod version_check;
mod wire;

/// Only for generated code.
#[doc(hidden)]
pub mod __private {
    pub use crate::bindings::Binding;
    pub use crate::coverage::served_by;
    pub use crate::descriptor_set::DescriptorPart;
    pub use crate::field_guards::{Action, FieldGuards, Filter, MethodGuards};
    pub use crate::redacted::{Redacted, last_segment};
    pub use crate::strict::codec::{ClientCodec, OneResponseCodec};
    pub use crate::strict::problem::{ErrorFields, duration};
}

pub use bindings::RestBindings;
pub use strict::call::Call;
pub use strict::call_error::{CallError, TransportError};
pub use strict::client::RequestStream;
pub use strict::contract::{Code, Effect, Method, Outcome, RetryRule};
pub use strict::contract_violation::ContractViolation;
pub use strict::event_sender::{EventHead, EventMessage, EventSender};
pub use strict::interrupted::Interrupted;
pub use strict::message_sender::{ResponseBody, Sender};
pub use strict::problem::{ErrorDetail, MethodError, Problem};
pub use strict::receiver::{Inbound, Receiver};
pub use strict::response_stream::{EventStream, MessageStream, ReceivedEvent};
pub use strict::retry_policy::RetryPolicy;
pub use strict::service::Server;
#[doc(hidden)]
pub use strict::{client, server};

/// The maximum size of an incoming message, in bytes. tonic's default of 4 MiB is too small for
/// messages that contain stored state.
pub const MAX_MESSAGE_SIZE: usize = 64 << 20;

/// A server's HTTP/2 stream window: how many unread bytes a client may send on one stream. Use it
/// together with [`CONNECTION_WINDOW`].
///
/// `grpc::server()` has this window, and `grpc::endpoint()` and `grpc::connect()` have twice as
/// much, as in tonic. A stream transfers at most one window per round trip, so an upload reaches 10
/// MiB/s at 100 ms. For longer distances, raise `initial_stream_window_size` on the builder.
pub const STREAM_WINDOW: u32 = 1 << 20;

/// The largest flow-control window that HTTP/2 allows for a connection.
///
/// With tonic's smaller default, a paused reader stalls the connection's other calls, and a reader
/// that falls a few thousand small messages behind loses the connection.
///
/// h2 counts each unread frame as at least 256 bytes, and closes the connection if the total
/// exceeds half of this window. The smallest message is 5 bytes long, so a full [`STREAM_WINDOW`]
/// counts as at most 54 MB. That leaves room for 20 such streams on a server, and 10 on a client.
pub const CONNECTION_WINDOW: u32 = (1 << 31) - 1;
