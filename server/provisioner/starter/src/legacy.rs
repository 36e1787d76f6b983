//! Functions that have a successor.

use counterpart::server::Service;
use counterpart_process::command::CommandResult;

use crate::{Readiness, ServerFlags};

impl ServerFlags {
    /// Its successor is `serve_with_readiness`.
    #[doc(hidden)]
    pub async fn serve(&self, service: Service) -> CommandResult {
        self.serve_with_readiness(service, Readiness::default()).await
    }
}
