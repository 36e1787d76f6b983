//! Servers and clients of ordinary protos, whose errors are the standard statuses of gRPC.
//!
//! A generated crate exports this module as `grpc`, and has a module for each service:
//!
//! | item of a service's module | purpose |
//! |---|---|
//! | `Handlers` | The trait to implement. Each function receives a [`Call`], and returns the response or a [`Failure`]. |
//! | `PartialHandlers` | The same with defaults, which respond with `UNIMPLEMENTED`. |
//! | `service(handlers)` | A [`Server`], to add to the builder of tonic that `server()` returns. |
//! | `Client` | Calls the service over a [`Transport`], such as the channel that `connect()` returns. |
//! | `<Method>Error` | The errors that are declared for a method, or else [`StatusError`]. |
//!
//! A [`Server`] is a [`Transport`] too, so tests need no socket: `Client::new(service(handlers))`.
//! To get the same client type as in production, use `service(handlers).into_channel()`.
//!
//! | feature | adds |
//! |---|---|
//! | `client` | `connect` and `endpoint` |
//! | `server` | `server` |
//! | `tls` | TLS in tonic's builders, and `https://` with the system's certificates in `connect` |
//! | `gzip` | `CompressionEncoding::Gzip` |
//! | `metrics` | `RequestMetrics`, which counts and times calls for Prometheus |
//! | `rest` | `rest`, which serves the same handlers as REST and gRPC-Web |

mod client;
mod codec;
#[cfg(any(feature = "client", feature = "server"))]
mod connection;
mod decoded_size;
mod error;
mod macros;
mod server;

pub use tonic::codec::CompressionEncoding;
pub use tonic::metadata::MetadataMap;
#[cfg(feature = "client")]
pub use tonic::transport::Channel;
pub use tonic::{self, Code, IntoRequest, IntoStreamingRequest, Request, Response, Status};

pub use self::client::{CallError, Messages, Transport};
#[cfg(feature = "server")]
pub use self::connection::server;
#[cfg(feature = "client")]
pub use self::connection::{ConnectError, connect, endpoint};
pub use self::error::{MethodError, Problem, StatusError, details};
pub use self::server::{
    Call, Failure, Internal, Interrupted, Receiver, Sender, Server, SharedHandlers,
};
#[cfg(feature = "metrics")]
pub use crate::metrics::RequestMetrics;
#[cfg(feature = "rest")]
pub use crate::rest;

/// Types for calling other services: pagers, erased errors and forwarding.
// They have their own module because programs glob-import `grpc::*` next to their messages.
pub mod upstream {
    #[doc(inline)]
    pub use counterpart_formats::forwarding::IncomingCall;

    pub use super::client::{AnyProblem, ListItems, ListPages};
}

/// Only for generated code. What a release has generated keeps compiling with all of 0.1.
#[doc(hidden)]
pub mod __private {
    pub use tonic::codegen::http::Uri;

    pub use super::client::{Client, Method, PageFields};
    pub use super::decoded_size::MessageSizes;
    pub use super::error::{Candidate, Declared, Identity, recognize};
    pub use super::server::{Exchange, ResponseFuture, Routes, unimplemented};
}
