//! HTTP: limits, and the pages for operators around the operations of the contract.

mod application;
mod dispatch;
mod document;
mod limits;
mod pages;
mod problem_types;
mod request_id;
mod routes;
mod server;

pub use self::application::{Application, Operations};
pub use self::document::ApiDocument;
pub use self::limits::Limits;
pub use self::pages::Probe;
pub use self::problem_types::ProblemTypeBase;
pub use self::server::{HttpServer, HttpServerBuilder};
