//! The report as annotations for GitHub Actions.

use std::path::Path;

use counterpart_build::verdict::Side;
use counterpart_diagnostic::{Source, Sources};

use super::findings::{Finding, Findings, Group, Location};
use super::text;
use crate::annotation::{Annotation, Level, checked_out};

/// The version whose files get the annotations.
#[derive(Clone, Copy)]
pub(crate) struct NewVersion<'a> {
    /// Its file or folder.
    pub(crate) path: &'a Path,
    /// All files that were read, also those of the old version.
    pub(crate) sources: &'a Sources,
}

impl NewVersion<'_> {
    /// The file that has replaced one of a git revision, or else the document itself.
    fn successor(self, old_file: &str) -> Option<String> {
        let same = checked_out(old_file).and_then(|file| {
            let mut names = self.sources.all().iter().map(Source::name);
            names.find(|name| Path::new(name).canonicalize().is_ok_and(|own| own == file))
        });
        let document = || self.path.is_file().then(|| self.path.display().to_string());
        same.map(str::to_owned).or_else(document)
    }
}

/// The last annotation has the `title`, the `remarks` and a summary.
pub(super) fn report(
    findings: &Findings<'_>,
    new: NewVersion<'_>,
    title: &str,
    mut remarks: Vec<String>,
) -> String {
    let mut all = changes(findings, new);
    for entry in &findings.unused {
        let mut annotation =
            Annotation::new(Level::Warning, "unused entry", vec![entry.to_string()]);
        annotation.file = Some(entry.file.clone());
        annotation.position = Some((entry.line, 1));
        all.push(annotation);
    }

    remarks.extend([findings.summary(), findings.step.to_string()]);
    all.push(Annotation::new(Level::Notice, title, remarks));
    all.iter().map(ToString::to_string).collect()
}

/// Compatible changes get no annotation, since a step can show only a few.
pub(crate) fn changes(findings: &Findings<'_>, new: NewVersion<'_>) -> Vec<Annotation> {
    let breaking = findings.changes.iter().filter(|finding| finding.needs_attention());
    let mut all: Vec<Annotation> = breaking.map(|finding| change(finding, findings, new)).collect();

    for gap in &findings.gaps {
        let annotation =
            Annotation::new(Level::Warning, "not compared", vec![gap.sentence.clone()]);
        all.push(located(annotation, gap.location.as_ref(), new));
    }
    all
}

fn change(finding: &Finding<'_>, findings: &Findings<'_>, new: NewVersion<'_>) -> Annotation {
    let level = match finding.excuse() {
        Some(_) => Level::Notice,
        None if finding.fails() && !findings.is_advisory => Level::Error,
        None => Level::Warning,
    };

    let mut lines = vec![finding.sentence.clone()];
    lines.extend(text::details(finding).map(|(label, text)| format!("{label} {text}")));

    let mut title = text::label(finding);
    if finding.group() == Group::Others {
        title.insert_str(0, "safe for callers, ");
    }

    let annotation = Annotation::new(level, &title, lines);
    located(annotation, finding.location.as_ref(), new)
}

fn located(
    mut annotation: Annotation,
    location: Option<&Location>,
    new: NewVersion<'_>,
) -> Annotation {
    match location {
        Some(location) if location.side == Side::New => {
            annotation.file = Some(location.file.clone());
            annotation.position = Some((location.line, location.column));
        }
        // A removed part has a line only in the old version, where the new one has something else.
        Some(location) => {
            annotation.lines.push(format!("was at: {location}"));
            annotation.file = new.successor(&location.file);
        }
        None => {}
    }
    annotation
}
