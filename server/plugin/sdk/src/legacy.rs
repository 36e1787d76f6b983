//! Functions that have a successor.

use std::process::ExitCode;

use crate::deploy::Deploy;
use crate::{Provider, Services, serve};

/// Its successor is `serve`, with `Services::from(provider).with_deploy(phases)`.
#[doc(hidden)]
pub fn serve_with_deploy<P: Provider>(provider: P, phases: impl Deploy) -> ExitCode {
    serve(Services::from(provider).with_deploy(phases))
}

#[cfg(feature = "testing")]
impl crate::testing::TestPlugin {
    /// Its successor is `in_process`, with `Services::from(provider).with_deploy(phases)`.
    #[doc(hidden)]
    pub async fn in_process_with_deploy(provider: impl Provider, phases: impl Deploy) -> Self {
        Self::in_process(Services::from(provider).with_deploy(phases)).await
    }
}
