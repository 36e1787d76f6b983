//! The report of `diff --workspace`, which has a section for each crate.

use std::path::Path;

use counterpart_diagnostic::render::escape;
use serde_json::{Value, json};

use super::ACCEPT_FILE;
use super::pairs::Crate;
use crate::annotation::{Annotation, Level};
use crate::diff::comparison::Obstacle;
use crate::diff::github::NewVersion;
use crate::diff::{Findings, Format, entries, github, json, markdown, text};

/// The crate that a section is about.
pub(super) struct Section<'a> {
    pub(super) subject: &'a Crate,
    pub(super) old: Option<&'a Crate>,
    pub(super) accept_file: Option<&'a Path>,
}

pub(super) enum Outcome<'a> {
    Compared(&'a Findings<'a>, NewVersion<'a>),
    New,
    Removed,
    Unreadable(&'a Obstacle),
}

pub(super) struct Report {
    format: Format,
    /// The sections so far, unless the format is JSON.
    text: String,
    /// The sections so far, if it is.
    objects: Vec<Value>,
    /// The number of the working tree's crates that have no section yet.
    pending: usize,
}

impl Report {
    pub(super) fn new(format: Format, crates: usize) -> Self {
        Self { format, text: String::new(), objects: Vec::new(), pending: crates }
    }

    pub(super) fn add(&mut self, section: &Section<'_>, outcome: &Outcome<'_>) {
        self.pending = self.pending.saturating_sub(1);
        let added = match self.format {
            Format::Json => return self.objects.push(section.to_json(outcome)),
            Format::Text => section.to_text(outcome),
            Format::Github => section.to_annotations(outcome),
            Format::Accepted => section.to_entries(outcome),
            Format::Markdown => {
                // A long section leaves half of the comment to the later ones.
                let free = markdown::MAX_BYTES.saturating_sub(self.text.len());
                section.to_markdown(outcome, if self.pending == 0 { free } else { free / 2 })
            }
        };
        if !self.text.is_empty() && !added.is_empty() && self.format != Format::Github {
            self.text.push('\n');
        }
        self.text += &added;
    }

    pub(super) fn text(&self, fails: bool) -> String {
        if self.format == Format::Json {
            return json::to_text(&json!({ "crates": self.objects, "fails": fails })) + "\n";
        }
        self.text.clone()
    }
}

impl Section<'_> {
    fn to_text(&self, outcome: &Outcome<'_>) -> String {
        let mut text = format!("\u{1b}[1mcrate `{}`\u{1b}[0m\n", escape(&self.subject.path()));
        for remark in self.remarks(outcome) {
            text += &format!("{}\n", escape(&remark));
        }
        if let Outcome::Compared(findings, _) = outcome {
            text += &text::report(findings);
        }
        text
    }

    fn to_markdown(&self, outcome: &Outcome<'_>, max_bytes: usize) -> String {
        let mut text = format!("# {}\n", markdown::code(&self.subject.path()));
        for remark in self.remarks(outcome) {
            text += &format!("\n{}\n", markdown::sentence(&remark));
        }
        if let Outcome::Compared(findings, _) = outcome {
            text += &format!("\n{}", markdown::report(findings, max_bytes));
        }
        text
    }

    fn to_annotations(&self, outcome: &Outcome<'_>) -> String {
        let title = format!("counterpart diff: {}", self.subject.path());
        let remarks = self.remarks(outcome);
        let level = match outcome {
            Outcome::Compared(findings, new) => {
                return github::report(findings, *new, &title, remarks);
            }
            _ if self.fails(outcome) => Level::Error,
            Outcome::Unreadable(_) => Level::Warning,
            Outcome::New | Outcome::Removed => Level::Notice,
        };
        Annotation::new(level, &title, remarks).to_string()
    }

    fn to_entries(&self, outcome: &Outcome<'_>) -> String {
        match (outcome, self.accept_file) {
            (Outcome::Compared(findings, _), Some(file)) if findings.fails() => {
                format!("# {}\n{}", escape(&file.to_string_lossy()), entries::of_failures(findings))
            }
            _ => String::new(),
        }
    }

    fn to_json(&self, outcome: &Outcome<'_>) -> Value {
        let (status, report, error) = match outcome {
            Outcome::Compared(findings, _) => ("compared", Some(json::object(findings)), None),
            Outcome::New => ("new", None, None),
            Outcome::Removed => ("removed", None, None),
            Outcome::Unreadable(obstacle) => {
                let status = match obstacle {
                    Obstacle::Old(_) => "old-unreadable",
                    Obstacle::Unavailable(_) => "old-unavailable",
                    Obstacle::New(_) => "unreadable",
                };
                (status, None, Some(obstacle.message()))
            }
        };
        json!({
            "name": self.subject.name,
            "path": self.subject.path(),
            "old_path": self.old.map(Crate::path),
            "accept_file": self.accept_file.map(Path::to_string_lossy),
            "status": status,
            "error": error,
            "report": report,
            "fails": self.fails(outcome),
        })
    }

    fn fails(&self, outcome: &Outcome<'_>) -> bool {
        match outcome {
            Outcome::Compared(findings, _) => findings.fails(),
            Outcome::Unreadable(_) => self.accept_file.is_some(),
            Outcome::New | Outcome::Removed => false,
        }
    }

    /// Sentences about the crate itself, which precede its changes.
    fn remarks(&self, outcome: &Outcome<'_>) -> Vec<String> {
        let moved = self.old.filter(|old| old.folder != self.subject.folder);
        let moved = moved.map(|old| format!("This crate was moved from `{}`.", old.path()));
        let state = match (outcome, self.accept_file) {
            (Outcome::New, _) => Some("This crate is new, so there is nothing to compare.".into()),
            (Outcome::Removed, _) => Some("This crate was removed.".into()),
            (Outcome::Unreadable(Obstacle::Old(_)), _) => {
                Some("Failed to compare this contract with its old version; see the log.".into())
            }
            (Outcome::Unreadable(Obstacle::Unavailable(gap)), _) => {
                Some(format!("Failed to compare this contract: {gap}."))
            }
            (Outcome::Unreadable(Obstacle::New(_)), _) => {
                Some("Failed to compare this contract because of errors; see the log.".into())
            }
            (Outcome::Compared(findings, _), Some(file)) => findings.fails().then(|| {
                format!("To accept a change, add its ID and a reason to `{}`.", file.display())
            }),
            (Outcome::Compared(findings, _), None) => (!findings.changes.is_empty())
                .then(|| format!("This crate has no `{ACCEPT_FILE}`, so its changes never fail.")),
        };
        moved.into_iter().chain(state).collect()
    }
}
