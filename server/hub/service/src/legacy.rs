//! Functions that have a successor.

use crate::{Options, RunningServer, Settings, start_with};
use counterpart_process::Failure;

/// Its successor is `start_with`.
#[doc(hidden)]
pub async fn start(settings: Settings) -> Result<RunningServer, Failure> {
    start_with(settings, Options::default()).await
}
