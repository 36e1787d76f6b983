//! Serves an OpenAPI document with examples or generated values, without compiling anything.
//!
//! The command `counterpart mock openapi.yaml` runs a [`Server`]:
//!
//! ```no_run
//! use counterpart_mock::{Mock, Server};
//!
//! # fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mock = Mock::open("openapi.yaml")?;
//! let listener = std::net::TcpListener::bind("127.0.0.1:4010")?;
//! Server::new(mock).on_event(|event| eprintln!("{event}")).run(listener)?;
//! # Ok(())
//! # }
//! ```
//!
//! A [`Mock`] also responds without a network:
//!
//! ```
//! # #[tokio::main(flavor = "current_thread")]
//! # async fn main() -> Result<(), Box<dyn std::error::Error>> {
//! let mock = counterpart_mock::Mock::parse("
//! openapi: 3.1.0
//! info: { title: Pets, version: 1.0.0 }
//! paths: { /pets: { delete: { responses: { '204': { description: Done. }, '409': { description: Busy. } } } } }
//! ")?;
//! let request = http::Request::delete("/pets").header("Prefer", "code=409").body(axum::body::Body::empty())?;
//! assert_eq!(mock.respond(request).await.status(), 409);
//! # Ok(())
//! # }
//! ```
//!
//! A mock [with state](Mock::with_state) keeps the resources that callers create.
//!
//! Requests pass through the runtime of generated servers, so they are routed and rejected in the
//! same way. That runtime needs static tables, so the memory of these tables is not freed when a
//! mock is dropped or reloaded.

#![warn(missing_docs)]

mod check;
mod cors;
mod digits;
mod document;
mod gaps;
mod handler;
mod hints;
mod invalid_examples;
mod mock;
mod pages;
mod prefer;
mod reply;
mod resources;
mod sent;
mod server;
mod state;
mod statics;
mod surface;
mod values;
mod visit;
mod watch;

pub use cors::AllowedOrigin;
pub use counterpart_build::DocumentInput;
pub use gaps::Gap;
pub use invalid_examples::invalid_examples;
pub use mock::Mock;
pub use server::{Event, Server};
