//! Functions that have a successor.

use crate::{Options, RunningServer, Settings, start_with_options};
use counterpart_process::Failure;

/// Its successor is `start_with_options`.
#[doc(hidden)]
pub async fn start(settings: Settings) -> Result<RunningServer, Failure> {
    start_with_options(settings, Options::default()).await
}
