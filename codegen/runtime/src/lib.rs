//! Runtime of the servers and clients that Counterpart generates from OpenAPI documents.
//!
//! A generated crate contains the types of a contract, one trait with its operations, one closed
//! error enum per operation, and a client. This crate contains what is the same for every contract:
//! it routes and validates requests, sends errors in the contract's format, and checks every
//! response that a client receives. Generated crates re-export it as `counterpart`, so programs do
//! not have to depend on it themselves.
//!
//! The examples below use crates that `counterpart init` has generated: `api` for a portal where a
//! team orders repositories, and `gitea` for the service that keeps them.
//!
//! # Implementing a server
//!
//! Implement the generated trait. Each method receives a [`Call`](server::Call) and the validated
//! request, and returns the body of its response or a [`Failure`](server::Failure): one of the
//! errors that the contract lists for this operation, or an internal failure. Nothing else
//! compiles, and `?` converts both.
//!
//! The generated router makes the handlers a [`Service`](server::Service). Serve it with
//! [`serve`](server::serve()), with [axum], or with anything else that accepts a tower service:
//!
//! ```no_run
//! use api::prelude::*;
//! use api::types::{Refusal, Repository};
//!
//! struct Portal;
//!
//! impl Api for Portal {
//!     async fn order_repository(&self, _: Call, request: OrderRepositoryRequest) -> OrderRepositoryResult {
//!         let name = request.body.name;
//!         if name == "admin" {
//!             return Err(Refusal::new("this name is reserved").into());
//!         }
//!         let clone_url = create_on_disk(&name)?;
//!         Ok(Repository { name, clone_url })
//!     }
//!
//!     async fn list_repositories(&self, _: Call, _: ListRepositoriesRequest) -> ListRepositoriesResult {
//!         Ok(Vec::new())
//!     }
//! }
//!
//! async fn run() -> std::io::Result<()> {
//!     let listener = tokio::net::TcpListener::bind("127.0.0.1:8080").await?;
//!     counterpart::server::serve(listener, Router { api: Portal }.into_service()).await
//! }
//! # fn create_on_disk(_: &str) -> std::io::Result<String> { Ok(String::new()) }
//! ```
//!
//! Invalid requests never reach a handler. The contract defines in which order they are checked,
//! and which response the client receives.
//!
//! # Calling a server
//!
//! A generated client sends its requests to a URL, or over a [`Transport`](client::Transport). In
//! tests, that is the service itself, without a network. A call gives the body of the response, or
//! an [`Error`](client::Error) that has the problem which the operation documents:
//!
//! ```no_run
//! use gitea::prelude::*;
//!
//! async fn create_and_list() -> Result<(), gitea::client::Error> {
//!     let client = Client::new("https://git.example/api/v1");
//!     match client.create_current_user_repo().body(types::CreateRepoOption::new("site")).await {
//!         Ok(_) => println!("created"),
//!         Err(error) => match error.problem() {
//!             Some(CreateCurrentUserRepoError::Conflict) => println!("it exists already"),
//!             _ => return Err(error.into()),
//!         },
//!     }
//!
//!     let all = client.user_current_list_repos().limit(50).items().collect_all().await?;
//!     println!("{} repositories", all.len());
//!     Ok(())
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
#![cfg_attr(docsrs, feature(doc_cfg))]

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
