//! Functions that have a successor. See `docs/upgrading.md`.

use crate::{Options, RunningServer, Settings, start_with};
use counterpart_process::Failure;

#[doc(hidden)]
pub async fn start(settings: Settings) -> Result<RunningServer, Failure> {
    start_with(settings, Options::default()).await
}
