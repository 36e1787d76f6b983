//! The notes and warnings that follow generating a crate, including those about its dependents.

use counterpart_build::Generation;
use counterpart_build::config::{self, RuntimeSource};

use crate::arguments::Format;
use crate::handlers::Surveys;
use crate::target::Target;
use crate::{installation, report};

impl Target {
    /// Prints what the user should know about a crate, whether or not any file was written.
    pub(crate) fn print_notes(
        &self,
        generation: &Generation,
        surveys: &mut Surveys,
        format: Format,
    ) {
        generation.publishing_notes().iter().for_each(|note| eprintln!("note: {note}"));
        report::print_notes(generation);
        // Finding the dependents reads the whole workspace, so only do it when necessary.
        if generation.root_attributes().recursion_limit.is_some()
            && let Some(note) =
                generation.recursion_limit_note(&surveys.dependent_folders(&self.folder))
        {
            eprintln!("note: {note}");
        }

        let generator = installation::known_source().unwrap_or_else(RuntimeSource::of_this_version);
        if let Some(warning) = config::runtime_warning(&self.build, &self.folder, &generator) {
            eprintln!("warning: {warning}");
        }
        if self.audience(format).is_none() {
            report::print_losses(generation.product());
        }
    }
}
