//! Functions that have a successor.

use crate::{Run, check_rules};

/// Its successor is `check_rules`.
#[doc(hidden)]
pub fn check(run: &Run) -> Result<u8, String> {
    check_rules(run, &[])
}
