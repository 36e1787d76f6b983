//! `counterpart check`: reports problems of a contract, and changes since its last published
//! version.

use counterpart_build::config;

use crate::arguments::{Check, Format};
use crate::{ExitStatus, pages, report};

pub(crate) fn run(check: &Check) -> Result<ExitStatus, String> {
    let generation = report::with_progress(&config::for_inspection(check.input.paths())?.judged())?;
    report::print(&generation, check.format);
    if matches!(check.format, Format::Text) {
        pages::print_suggestions(generation.page_suggestions());
    }
    report::print_losses(generation.product());
    Ok(if generation.product().is_faulty() { ExitStatus::Failure } else { ExitStatus::Success })
}
