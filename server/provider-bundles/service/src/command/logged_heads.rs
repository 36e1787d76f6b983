//! Compares the audit log's chain with the heads that servers logged earlier.
//!
//! Someone with full access to the database can rewrite the chain, and the servers then log heads
//! of the new one. So every logged head has to match, not just the latest.

use super::archive_file::Unsound;
use super::audit::BATCH;
use counterpart_process::Failure;
use counterpart_store::{AuditHead, AuditLog, Database};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, BufRead, BufReader, Write as _};
use std::path::Path;

/// What [`format_head`](super::audit::format_head) puts between the sequence number and the hash.
const SEPARATOR: &str = " rows, head ";
const HASH_DIGITS: usize = 64;

/// The hashes that haven't been checked yet, by sequence number.
#[derive(Debug, Default)]
pub(super) struct LoggedHeads(BTreeMap<i64, BTreeSet<String>>);

impl LoggedHeads {
    /// Finds the heads in a log of any format. Fails if there are none.
    pub(super) fn read(path: &Path) -> Result<Self, Failure> {
        let unreadable = |error: io::Error| Failure::in_file(path, &error);
        let mut heads = Self::default();
        let lines = BufReader::new(File::open(path).map_err(unreadable)?).split(b'\n');
        for (line, number) in lines.zip(1_u64..) {
            for head in find_heads(&String::from_utf8_lossy(&line.map_err(unreadable)?)) {
                let Some((sequence, hash)) = head else {
                    let path = path.display();
                    _ = writeln!(
                        io::stderr(),
                        "warning: skipping a damaged head at `{path}:{number}`"
                    );
                    continue;
                };
                heads.0.entry(sequence).or_default().insert(hash.to_owned());
            }
        }

        // The empty chain is part of every log, even after its first rows were archived.
        heads.0.remove(&AuditHead::EMPTY.sequence);
        if heads.0.is_empty() {
            let path = path.display();
            return Err(Failure::new(format!(
                "no heads found in `{path}`; expected a server log with a head after row 0"
            )));
        }
        Ok(heads)
    }

    /// Says how much of the chain the heads cover.
    pub(super) fn summary(&self) -> String {
        let latest = self.0.keys().next_back().unwrap_or(&0);
        format!("{} checked, up to row {latest}", self.0.len())
    }

    /// Checks the heads that were logged at one position of the chain.
    pub(super) fn check(&mut self, actual: &AuditHead) -> Result<(), Unsound> {
        let logged = self.0.remove(&actual.sequence).unwrap_or_default();
        match logged.iter().find(|hash| **hash != actual.hash_text()) {
            None => Ok(()),
            Some(hash) => Err(Unsound::Broken {
                sequence: actual.sequence,
                reason: format!(
                    "the logged head was {hash}, so this row or an earlier one was rewritten"
                ),
            }),
        }
    }

    /// Checks the remaining heads against the verified rows between `anchor` and `head`.
    pub(super) async fn check_rest(
        mut self,
        store: &Database,
        anchor: &AuditHead,
        head: &AuditHead,
    ) -> Result<(), Unsound> {
        let Some(&latest) = self.0.keys().next_back() else { return Ok(()) };
        let mut position = anchor.clone();
        self.check(&position)?;
        while position.sequence < latest.min(head.sequence) {
            let rows = store.rows(position.sequence, BATCH).await.map_err(Failure::from)?;
            if rows.first().is_none_or(|first| first.sequence != position.sequence + 1) {
                return Err(Failure::new("rows were archived during the check; try again").into());
            }
            for row in &rows {
                position = position.followed_by(row);
                self.check(&position)?;
            }
        }

        if latest > head.sequence {
            let reason = format!("the row is missing, but a head was logged at row {latest}");
            return Err(Unsound::Broken { sequence: head.sequence + 1, reason });
        }
        match self.0.keys().next() {
            None => Ok(()),
            Some(archived) => Err(Failure::new(format!(
                "a head was logged at row {archived}, which is archived; pass the archives too, or \
                 leave out the heads before row {}",
                anchor.sequence
            ))
            .into()),
        }
    }
}

/// Yields `None` for a head that's cut off or garbled.
fn find_heads(line: &str) -> impl Iterator<Item = Option<(i64, &str)>> {
    line.match_indices(SEPARATOR).map(|(at, _)| {
        let (before, rest) = line.split_at(at);
        let sequence = before.rsplit(|c: char| !c.is_ascii_digit()).next()?.parse().ok()?;
        let hash = rest.strip_prefix(SEPARATOR)?.get(..HASH_DIGITS)?;
        hash.chars().all(|c| c.is_ascii_hexdigit()).then_some((sequence, hash))
    })
}
