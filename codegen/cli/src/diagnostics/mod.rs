//! Prints diagnostics in the format that `--format` selects.

mod json;

use counterpart_build::config::Unreadable;
use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostics, Sources};

use crate::annotation::Annotation;
use crate::arguments::Format;
use crate::stderr::print_verbatim;

/// Replaces the paths of temporary copies in a text.
pub(crate) type Naming<'n> = &'n dyn Fn(&str) -> String;

/// Returns the error for options that cannot be read. It has the diagnostic as text, so this only
/// prints the other formats.
pub(crate) fn unreadable(error: Unreadable, format: Format, shown: Naming<'_>) -> String {
    if format != Format::Text {
        print_diagnostics(&error.diagnostics, &error.sources, shown, format);
    }
    shown(&String::from(error))
}

pub(crate) fn print_diagnostics(
    diagnostics: &Diagnostics,
    sources: &Sources,
    shown: Naming<'_>,
    format: Format,
) {
    match format {
        Format::Text => {
            print_verbatim(&shown(&render::text(diagnostics, sources, Style::Coloured)));
        }
        Format::Json => anstream::print!("{}", shown(&json::lines(diagnostics, sources))),
        Format::Github => {
            for diagnostic in diagnostics {
                let mut annotation = Annotation::of_diagnostic(diagnostic, sources);
                annotation.file = annotation.file.as_deref().map(shown);
                annotation.lines.iter_mut().for_each(|line| *line = shown(line));
                anstream::print!("{annotation}");
            }
        }
    }
}
