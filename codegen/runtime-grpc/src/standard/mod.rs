//! Servers and clients for ordinary protos, which report errors as standard gRPC statuses.
//!
//! A generated crate re-exports this module as `grpc`. It also contains one module per service,
//! with these items:
//!
//! | Item | Purpose |
//! |---|---|
//! | `Handlers` | The trait to implement. Methods take a [`Call`] and can return a [`Failure`]. |
//! | `PartialHandlers` | The same trait, but methods default to returning `UNIMPLEMENTED`. |
//! | `service(handlers)` | Creates a [`Server`] to add to the tonic builder from `server()`. |
//! | `Client` | Calls the service over a [`Transport`], such as a channel from `connect()`. |
//! | `<Method>Error` | The method's declared errors, or [`StatusError`] if there are none. |
//!
//! [`Server`] also implements [`Transport`], so tests can skip the network with
//! `Client::new(service(handlers))`.
//! To get the same client type as in production, use `service(handlers).into_channel()`.
//!
//! | Feature | Adds |
//! |---|---|
//! | `client` | `connect` and `endpoint` |
//! | `server` | `server`, `incoming`, `wait_for_writes` and `unfinished_writes` |
//! | `tls` | TLS in tonic's builders, and `https://` with the system's certificates in `connect` |
//! | `gzip` | `CompressionEncoding::Gzip` |
//! | `metrics` | `RequestMetrics`, which counts and times calls for Prometheus |
//! | `rest` | `rest`, which serves the same handlers as REST and gRPC-Web |

mod client;
pub(crate) mod codec;
#[cfg(any(feature = "client", feature = "server"))]
mod connection;
mod error;
mod macros;
mod server;

pub use tonic::codec::CompressionEncoding;
pub use tonic::metadata::MetadataMap;
#[cfg(feature = "client")]
pub use tonic::transport::Channel;
pub use tonic::{self, Code, IntoRequest, IntoStreamingRequest, Request, Response, Status};

pub use self::client::{CallError, Messages, Transport, try_request};
#[cfg(feature = "server")]
pub use self::connection::server;
#[cfg(feature = "client")]
pub use self::connection::{ConnectError, connect, endpoint};
pub use self::error::{MethodError, Problem, StatusError, details};
pub use self::server::{Call, Failure, Internal, Interrupted, Receiver, Responses, Sender, Server};
#[cfg(feature = "server")]
pub use self::server::{unfinished_writes, wait_for_writes};
#[cfg(feature = "server")]
pub use crate::listener::incoming;
#[cfg(feature = "metrics")]
pub use crate::metrics::RequestMetrics;
#[cfg(feature = "rest")]
pub use crate::rest;

/// Types for calling other services: retries, pagers, erased errors and forwarding.
// They have their own module because programs glob-import `grpc::*` next to their messages.
pub mod upstream {
    #[doc(inline)]
    pub use counterpart_core::forwarding::IncomingCall;

    pub use super::client::{AnyProblem, ListItems, ListPages, MethodName, Retries};

    /// Traits that give generated clients additional forwarding methods.
    pub mod forwarding {
        #[doc(inline)]
        pub use counterpart_core::forwarding::{ForwardOpeningDeadline, ForwardRequestId};
    }
}

/// Only for generated code.
#[doc(hidden)]
pub mod __private {
    pub use tonic::codegen::http::Uri;

    pub use super::client::{Client, Method, PageFields};
    pub use super::error::{Candidate, Declared, Identity, recognize};
    pub use super::server::{Exchange, Routes, unimplemented};
    pub use crate::decoded_size::MessageSizes;
    pub use crate::receiving::ResponseFuture;
}
