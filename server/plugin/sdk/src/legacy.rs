//! Functions that have a successor. See `docs/upgrading.md`.

use std::process::ExitCode;

use crate::deploy::Deploy;
use crate::{Provider, Services, serve};

#[doc(hidden)]
pub fn serve_with_deploy<P: Provider>(provider: P, phases: impl Deploy) -> ExitCode {
    serve(Services::from(provider).with_deploy(phases))
}

#[cfg(feature = "testing")]
impl crate::testing::TestPlugin {
    #[doc(hidden)]
    pub async fn in_process_with_deploy(provider: impl Provider, phases: impl Deploy) -> Self {
        Self::in_process(Services::from(provider).with_deploy(phases)).await
    }
}
