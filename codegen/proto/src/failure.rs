//! Converts errors of the Protocol Buffers compiler to diagnostics.

use counterpart_diagnostic::{Diagnostic, Diagnostics, codes};
use miette::Diagnostic as _;

use crate::library;
use crate::place::Places;

/// Reports an error and all related ones.
pub(crate) fn report(error: &protox::Error, places: &Places, diagnostics: &mut Diagnostics) {
    let file = error.file().unwrap_or_default();
    push(diagnostic(error, file, places), diagnostics);
    for related in error.related().into_iter().flatten() {
        push(diagnostic(related, file, places), diagnostics);
    }
}

/// The error for descriptors that exceed a limit of the decoder.
pub(crate) fn undecodable() -> Diagnostic {
    Diagnostic::error(codes::proto::SYNTAX, "failed to decode the compiled protos")
}

/// Skips diagnostics that were already reported, since an invalid file can be imported several
/// times.
fn push(diagnostic: Diagnostic, diagnostics: &mut Diagnostics) {
    if !diagnostics.iter().any(|known| *known == diagnostic) {
        diagnostics.push(diagnostic);
    }
}

fn diagnostic(said: &dyn miette::Diagnostic, file: &str, places: &Places) -> Diagnostic {
    let mut diagnostic = Diagnostic::error(codes::proto::SYNTAX, sentence(said));
    for label in said.labels().into_iter().flatten() {
        if let Some(span) = places.compiled_range(file, label.offset(), label.len()) {
            diagnostic = diagnostic.at(span, backticked(label.label().unwrap_or("reported here")));
        }
    }
    if diagnostic.labels.is_empty()
        && let Some(span) = places.range(file, if ends_early(said) { usize::MAX } else { 0 }, 0)
    {
        diagnostic = diagnostic.at(span, "in this document");
    }
    let advice = said.help().map(|help| backticked(&help.to_string()));
    let import = forgotten_import(&diagnostic.message);
    // If another import has a part of the package, the compiler takes the name for a shadowed one
    // and advises a leading dot.
    let help = if diagnostic.message.contains("resolves to") {
        import.or(advice)
    } else {
        advice.or(import)
    };
    match help {
        Some(help) => diagnostic.help(help),
        None => diagnostic,
    }
}

/// The remedy for an undefined name of a well-known file. The last name in the message is the one
/// that was looked up.
fn forgotten_import(message: &str) -> Option<String> {
    let name = message.rsplit('`').nth(1).filter(|_| message.contains("is not defined"))?;
    library::file_of(name.trim_start_matches('.')).map(|file| format!("add `import \"{file}\";`"))
}

/// Whether the error is at the end of the file, for which the compiler reports no position.
fn ends_early(said: &dyn miette::Diagnostic) -> bool {
    said.to_string().ends_with("reached end of file")
}

/// The message of the error and of its causes.
fn sentence(said: &dyn miette::Diagnostic) -> String {
    // The compiler mislabels this as "invalid group name", so only its help identifies it.
    if said.help().is_some_and(|help| help.to_string().starts_with("imports may not contain")) {
        return "invalid import path".to_owned();
    }

    let mut text = said.to_string();
    let mut cause = said.source();
    while let Some(error) = cause {
        let more = error.to_string();
        if !text.contains(&more) {
            text = format!("{text}: {more}");
        }
        cause = error.source();
    }
    if let Some(inner) =
        said.diagnostic_source().map(ToString::to_string).filter(|inner| !text.contains(inner))
    {
        text = format!("{text}: {inner}");
    }
    backticked(&text)
}

/// The compiler uses single quotes where our diagnostics use backticks.
fn backticked(text: &str) -> String {
    text.replace('\'', "`")
}
