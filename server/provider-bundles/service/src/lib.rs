//! The provider-bundle service as a process.
//!
//! [`start`] composes the service: database, relationships and keys from [`Settings`], the handlers
//! of the contract, and the HTTP server that all systems share (`counterpart-process`). The command
//! `counterpart-server serve` calls it, and tests call it to run a server within their own process.
//! Nothing here depends on individual operations.
//!
//! ```no_run
//! # async fn example(settings: counterpart_server::Settings) -> Result<(), counterpart_process::Failure> {
//! let server = counterpart_server::start(settings).await?;
//! println!("listening on http://{}", server.address());
//! server.stop().await;
//! # Ok(())
//! # }
//! ```

mod checker;
pub mod command;
mod metrics;
mod probe;
mod relationships_text;
mod serve;
mod server_lock;
pub mod settings;

pub use self::serve::{RunningServer, start};
pub use self::settings::Settings;
