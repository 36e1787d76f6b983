//! Functions that have a successor. See `docs/upgrading.md`.

use counterpart::server::Service;
use counterpart_process::command::CommandResult;

use crate::{Readiness, ServerFlags};

impl ServerFlags {
    #[doc(hidden)]
    pub async fn serve(&self, service: Service) -> CommandResult {
        self.serve_with_readiness(service, Readiness::default()).await
    }
}
