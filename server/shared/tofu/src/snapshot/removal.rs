//! The files of a module that can decide what a removal does, even if no plan shows their edit.

use std::path::{Path, PathBuf};

use super::listing::{Listing, code_lines, is_configuration, normalize};
use crate::fingerprint::byproducts::{is_byproduct, is_report_name};

/// Returns a test for the name of a file in the listed `module`. Configuration files count, and if
/// the removal runs a command, so do all others but byproducts, reports and the `own_files` of the
/// caller.
pub(super) fn decides_removal(
    listing: &Listing<'_>,
    module: &Path,
    own_files: &[PathBuf],
) -> impl Fn(&PathBuf) -> bool {
    let mut texts = listing.modules.iter().flat_map(|module| listing.configuration(module));
    let has_command = texts.any(|(_, text)| {
        code_lines(&text).any(|line| line.contains("when") && line.contains("destroy"))
    });

    move |name| {
        let is_on_top = name.parent().is_some_and(|folder| listing.modules.contains(folder));
        let path = normalize(&module.join(name));
        let file_name = name.file_name().unwrap_or_default().to_string_lossy();
        let is_incidental = is_byproduct(&path)
            || is_on_top && is_report_name(&file_name)
            || own_files.iter().any(|own| path.starts_with(own));
        is_on_top && is_configuration(name) || has_command && !is_incidental
    }
}
