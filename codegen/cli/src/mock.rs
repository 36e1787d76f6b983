//! `counterpart mock`: serves an OpenAPI document.

use std::path::PathBuf;

use clap::Args;

use crate::ExitStatus;

#[derive(Debug, Args)]
pub(crate) struct Mock {
    /// An OpenAPI 3 document.
    document: PathBuf,
}

pub(crate) fn run(mock: &Mock) -> Result<ExitStatus, String> {
    Err(format!("`{}` cannot be served yet", mock.document.display()))
}
