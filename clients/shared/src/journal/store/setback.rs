//! What the present state has that an import or a rollback would discard, and the agreement that
//! this needs.

use std::fmt::Display;
use std::time::{Duration, UNIX_EPOCH};

use super::import::KnownEntries;
use super::{Export, ImportError, Store, Version};
use crate::console::{
    Agreement, Failure, ImportFlags, Risk, Safeguards, UnknownEffects, printable,
};
use crate::journal::{Author, Entry, JournalError};

/// The number of entries that a warning lists.
const LISTED: usize = 5;

/// The end of the year 9999. A later time, which only a damaged entry has, cannot be printed.
const LAST_TIME: Duration = Duration::from_secs(253_402_300_799);

/// What is lost if an earlier state replaces the present one of a subject.
#[derive(Debug, Default)]
pub struct Setback {
    /// The warnings about newer changes.
    newer: Vec<String>,
    protected: Vec<String>,
}

impl Setback {
    /// Adds something that is protected now, and would be unprotected or unknown afterwards.
    pub fn ends_protection_of(&mut self, name: impl Display) {
        self.protected.push(format!("`{name}`"));
    }

    /// The lines to print before the question.
    pub fn warnings(&self) -> Vec<String> {
        let protected =
            self.protected.iter().map(|name| format!("warning: this will unprotect {name}"));
        self.newer.iter().cloned().chain(protected).collect()
    }

    /// Asks if something is lost. A script that discards newer changes is treated like one with an
    /// [unknown](Risk::Unknown) effect.
    ///
    /// # Errors
    ///
    /// If the operator declines, or if a protection would end without `--end-protection`.
    pub fn confirm(
        &self,
        flags: ImportFlags,
        unknown_effects: UnknownEffects,
    ) -> Result<(), Failure> {
        if !self.protected.is_empty() && !flags.end_protection {
            return Err(Failure::work(format!(
                "the import would unprotect {}, so nothing was changed; pass `--end-protection` \
                 to allow this",
                self.protected.join(", ")
            )));
        }
        let agreement = if !self.newer.is_empty() {
            Safeguards { unknown_effects, ..Safeguards::default() }
                .judge(Risk::Unknown)
                .unwrap_or(Agreement::Required)
        } else if self.protected.is_empty() {
            Agreement::Needless
        } else {
            Agreement::OnTerminal
        };
        if agreement.needs_question() && !flags.yes.confirm("Overwrite the current state?")? {
            return Err(Failure::work("not confirmed; nothing was changed"));
        }
        Ok(())
    }
}

impl Store {
    /// The changes of a subject that an export lacks. The caller holds the lock until the import
    /// has ended.
    pub async fn setback_of_import(
        &mut self,
        export: &Export,
        subject: &str,
    ) -> Result<Setback, ImportError> {
        if !self.has_rows(subject).await? {
            return Ok(Setback::default());
        }
        let known = KnownEntries::read(export, subject)?;
        let mut newer = self.history(subject, u32::MAX).await?;
        let headline = if known.is_empty() {
            // A rescued result has no history, so only the operator can tell which of the two is
            // newer.
            newer.truncate(1);
            format!(
                "the file has no history for `{subject}`; the current state was last changed by:"
            )
        } else {
            newer.retain(|entry| !known.contains(entry));
            format!(
                "the current state of `{subject}` is newer than the file, which doesn't include:"
            )
        };
        Ok(self.setback(subject, &headline, &newer).await?)
    }

    /// The changes of a subject since a version was kept.
    pub async fn setback_of_rollback(
        &mut self,
        subject: &str,
        version: &Version,
    ) -> Result<Setback, JournalError> {
        let mut newer = self.history(subject, u32::MAX).await?;
        newer.retain(|entry| entry.begun_at >= version.kept_at);
        let headline = format!(
            "the current state of `{subject}` is newer than version {}, which doesn't include:",
            version.number
        );
        self.setback(subject, &headline, &newer).await
    }

    async fn setback(
        &mut self,
        subject: &str,
        headline: &str,
        newer: &[Entry],
    ) -> Result<Setback, JournalError> {
        if newer.is_empty() {
            return Ok(Setback::default());
        }
        let authors = self.authors(subject).await?;
        let mut lines = vec![headline.to_owned()];
        lines
            .extend(newer.iter().take(LISTED).map(|entry| describe(entry, authors.get(&entry.id))));
        if newer.len() > LISTED {
            lines.push(format!("  and {} more; run `history` to see them", newer.len() - LISTED));
        }
        let newer = lines.iter().map(|line| format!("warning: {}", printable(line, 400))).collect();
        Ok(Setback { newer, protected: Vec::new() })
    }

    async fn has_rows(&mut self, subject: &str) -> Result<bool, JournalError> {
        let tables = self.program.tables;
        let mut transaction = self.read().await?;
        let mut found = false;
        for table in tables {
            let sql = format!(
                "SELECT {0} FROM {1} WHERE {0} = $1 LIMIT 1",
                table.subject_column(),
                table.name
            );
            found |= !transaction.executor().query(&sql, &[subject.into()]).await?.is_empty();
        }
        transaction.commit().await.map(|()| found)
    }
}

fn describe(entry: &Entry, author: Option<&Author>) -> String {
    let time = humantime::format_rfc3339_seconds(entry.begun_at.min(UNIX_EPOCH + LAST_TIME));
    let work = format!("{} {}", entry.action, printable(&entry.detail, 100));
    let author = author.map_or_default(|author| format!(", by {author}"));
    format!("  {time} {}{author}", work.trim_end())
}
