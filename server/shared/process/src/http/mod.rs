//! HTTP/1.1: connections, limits, and the pages for operators around the operations of the contract.

mod dispatch;
mod document;
mod limits;
mod pages;
mod request_id;
mod server;
mod viewer;
mod yaml;

pub use self::dispatch::{Application, Operations};
pub use self::document::ApiDocument;
pub use self::limits::Limits;
pub use self::pages::Probe;
pub use self::server::HttpServer;
