//! `counterpart check`: reports problems of a contract, and changes since its last published version.

use crate::arguments::Check;
use crate::{ExitStatus, input, report};

pub(crate) fn run(check: &Check) -> Result<ExitStatus, String> {
    let generation = report::with_progress(&input::for_inspection(&check.input)?.judged())?;
    report::print(&generation, check.format);
    report::print_losses(generation.product());
    Ok(if generation.product().is_faulty() { ExitStatus::Failure } else { ExitStatus::Success })
}
