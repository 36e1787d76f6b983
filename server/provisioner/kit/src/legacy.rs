//! Functions that have a successor. See `docs/upgrading.md`.

use crate::{Run, check_rules};

#[doc(hidden)]
pub fn check(run: &Run) -> Result<u8, String> {
    check_rules(run, &[])
}
