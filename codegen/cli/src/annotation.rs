//! `--format github`: workflow commands of GitHub Actions, which a pull request shows at their line.

use std::fmt;
use std::path::{Component, Path, PathBuf};
use std::sync::LazyLock;

use counterpart_diagnostic::render::escape;
use counterpart_diagnostic::{Diagnostic, Severity, Sources};
use itertools::Itertools;

/// One line such as `::error file=openapi.yaml,line=3,col=5,title=CP1001::MESSAGE`.
pub(crate) struct Annotation {
    pub(crate) level: Level,
    pub(crate) title: String,
    /// The lines of the message.
    pub(crate) lines: Vec<String>,
    /// The path as the user has written it, or `REVISION:PATH`.
    pub(crate) file: Option<String>,
    /// The line and the column.
    pub(crate) position: Option<(usize, usize)>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Level {
    Error,
    Warning,
    Notice,
}

impl Annotation {
    /// An annotation of the whole job.
    pub(crate) fn new(level: Level, title: &str, lines: Vec<String>) -> Self {
        Self { level, title: title.to_owned(), lines, file: None, position: None }
    }

    pub(crate) fn of_diagnostic(diagnostic: &Diagnostic, sources: &Sources) -> Self {
        let level = match diagnostic.severity {
            Severity::Error | Severity::Skipped => Level::Error,
            Severity::Warning | Severity::Unsupported => Level::Warning,
        };
        let title = format!("{}[{}]", diagnostic.severity, diagnostic.code);

        let label = diagnostic.labels.first();
        let mut lines = vec![diagnostic.message.clone()];
        lines.extend(label.map(|label| label.text.clone()).filter(|text| !text.is_empty()));
        lines.extend(diagnostic.notes.iter().map(|note| format!("note: {note}")));
        if let Some(help) = &diagnostic.full_help() {
            lines.extend(format!("help: {help}").lines().map(str::to_owned));
        }

        let mut annotation = Self::new(level, &title, lines);
        if let Some(label) = label {
            let source = sources.get(label.span.source);
            let at = source.position(label.span.start);
            annotation.file = Some(source.name().to_owned());
            annotation.position = Some((at.line, at.column));
        }
        annotation
    }
}

impl fmt::Display for Annotation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self.level {
            Level::Error => "::error ",
            Level::Warning => "::warning ",
            Level::Notice => "::notice ",
        })?;
        if let Some(file) = &self.file {
            write!(f, "file={},", property(&path_in_repository(file)))?;
        }
        if let Some((line, column)) = self.position {
            write!(f, "line={line},col={column},")?;
        }

        let lines = self.lines.iter().map(|line| data(line)).join("%0A");
        writeln!(f, "title={}::{lines}", property(&self.title))
    }
}

/// Line breaks are escaped like all control characters, so that text of a contract cannot begin a
/// command of its own.
fn data(text: &str) -> String {
    escape(text).replace('%', "%25")
}

fn property(text: &str) -> String {
    data(text).replace(':', "%3A").replace(',', "%2C")
}

/// The file in the working tree with the path of `REVISION:PATH`.
pub(crate) fn checked_out(file: &str) -> Option<PathBuf> {
    let (_, path) = file.split_once(':')?;
    repository()?.join(path).canonicalize().ok()
}

/// GitHub knows files by their path from the top of the repository, in whichever folder a step runs.
fn path_in_repository(file: &str) -> String {
    let found = Path::new(file).canonicalize().ok().or_else(|| checked_out(file));
    let inside = found.as_ref().and_then(|found| found.strip_prefix(repository()?).ok());
    let Some(inside) = inside else { return file.to_owned() };

    let names = inside.components().map(Component::as_os_str);
    names.map(|name| name.to_string_lossy()).join("/")
}

/// Git is only asked once, since each annotation needs the result.
fn repository() -> Option<&'static Path> {
    static TOP: LazyLock<Option<PathBuf>> =
        LazyLock::new(|| crate::repository::top_of_repository().ok());
    TOP.as_deref()
}
