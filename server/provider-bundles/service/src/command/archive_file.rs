//! Archives of the audit log: JSON lines, with the rows of `audit export` between the two ends of
//! their part of the chain.
//!
//! ```text
//! {"start":{"hash":"0000…","sequence":0}}
//! {"at":"…","hash":"5f0c…","sequence":1,…}
//! {"end":{"hash":"5f0c…","sequence":1}}
//! ```

use super::audit::to_json;
use super::logged_heads::LoggedHeads;
use counterpart_process::Failure;
use counterpart_store::{AuditHead, AuditRow, Decision};
use serde_json::{Value, json};
use std::fmt;
use std::fs::File;
use std::io::{self, BufRead, BufReader, BufWriter, Write};
use std::path::{Path, PathBuf};

/// The rows after `start` and up to `end`.
#[derive(Debug)]
pub(super) struct Extent {
    pub(super) start: AuditHead,
    pub(super) end: AuditHead,
}

impl fmt::Display for Extent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { start, end } = self;
        write!(
            f,
            "rows {} to {}, head {}",
            start.sequence.saturating_add(1),
            end.sequence,
            end.hash_text()
        )
    }
}

/// Why a log or an archive does not verify.
#[derive(Debug)]
pub(super) enum Unsound {
    Broken { sequence: i64, reason: String },
    Unreadable(Failure),
}

impl From<Failure> for Unsound {
    fn from(failure: Failure) -> Self {
        Self::Unreadable(failure)
    }
}

impl fmt::Display for Unsound {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Broken { sequence, reason } => write!(f, "broken at {sequence}: {reason}"),
            Self::Unreadable(failure) => write!(f, "unreadable: {failure}"),
        }
    }
}

pub(super) struct ArchiveWriter {
    file: BufWriter<File>,
    position: AuditHead,
}

impl ArchiveWriter {
    /// Writes to an empty file.
    pub(super) fn begin(path: &Path, start: &AuditHead) -> io::Result<Self> {
        let mut file = BufWriter::new(File::options().write(true).open(path)?);
        writeln!(file, "{}", boundary_line("start", start))?;
        Ok(Self { file, position: start.clone() })
    }

    pub(super) fn last_sequence(&self) -> i64 {
        self.position.sequence
    }

    pub(super) fn append(&mut self, row: &AuditRow) -> io::Result<()> {
        self.position = self.position.followed_by(row);
        writeln!(self.file, "{}", row_line(row, &self.position))
    }

    pub(super) fn finish(mut self) -> io::Result<()> {
        writeln!(self.file, "{}", boundary_line("end", &self.position))?;
        self.file.flush()
    }
}

/// Verifies each archive, and that it continues the one before it. Returns `None` for an empty
/// list.
pub(super) fn verify_all(
    paths: &[PathBuf],
    logged: &mut LoggedHeads,
) -> Result<Option<Extent>, Unsound> {
    let mut all: Option<Extent> = None;
    for path in paths {
        let next = verify(path, logged)?;
        all = Some(match all {
            None => next,
            Some(earlier) if earlier.end == next.start => {
                Extent { start: earlier.start, end: next.end }
            }
            Some(earlier) => {
                let reason =
                    format!("it doesn't start where the previous archive ends (it has {next})");
                return Err(broken_after(&earlier.end, path, &reason));
            }
        });
    }
    Ok(all)
}

pub(super) fn verify(path: &Path, logged: &mut LoggedHeads) -> Result<Extent, Unsound> {
    let unreadable = |error: io::Error| Failure::in_file(path, &error);
    let mut lines = BufReader::new(File::open(path).map_err(unreadable)?).split(b'\n');
    let first = lines.next().transpose().map_err(unreadable)?.unwrap_or_default();
    let Some(start) = parse_start(&first) else {
        return Err(
            Failure::new(format!("`{}` is not an audit log archive", path.display())).into()
        );
    };
    if !is_exactly(&first, &boundary_line("start", &start)) {
        return Err(broken_after(&start, path, "the first line was changed after it was written"));
    }
    let mut position = start.clone();
    while let Some(line) = lines.next() {
        logged.check(&position)?;
        let line = line.map_err(unreadable)?;
        if is_exactly(&line, &boundary_line("end", &position)) {
            return match lines
                .find(|rest| !rest.as_ref().is_ok_and(|rest| rest.trim_ascii().is_empty()))
            {
                None => Ok(Extent { start, end: position }),
                Some(_) => Err(broken_after(
                    &position,
                    path,
                    "unexpected lines after the end of the archive",
                )),
            };
        }
        position =
            follow(&position, &line).map_err(|reason| broken_after(&position, path, reason))?;
    }
    Err(broken_after(&position, path, "the end of the archive is missing"))
}

fn follow(position: &AuditHead, line: &[u8]) -> Result<AuditHead, &'static str> {
    let value: Value = serde_json::from_slice(line).unwrap_or_default();
    let row = parse_row(&value).ok_or("the row is missing or cannot be read")?;
    if position.sequence.checked_add(1) != Some(row.sequence) {
        return Err("the row is missing");
    }
    let next = position.followed_by(&row);
    // Comparing the whole line also finds what the hash does not cover, such as an added property.
    if is_exactly(line, &row_line(&row, &next)) {
        Ok(next)
    } else {
        Err("the row was changed after it was written")
    }
}

/// The parser drops a repeated key and resolves needless escapes, which mislead a reader or `grep`.
/// Both make a line longer than it was written. The bytes are not compared, since the order of keys
/// depends on a feature of `serde_json`.
fn is_exactly(line: &[u8], expected: &Value) -> bool {
    line.trim_ascii().len() == expected.to_string().len()
        && serde_json::from_slice::<Value>(line).is_ok_and(|value| value == *expected)
}

fn broken_after(position: &AuditHead, path: &Path, reason: &str) -> Unsound {
    Unsound::Broken {
        sequence: position.sequence.saturating_add(1),
        reason: format!("`{}`: {reason}", path.display()),
    }
}

fn boundary_line(name: &str, head: &AuditHead) -> Value {
    json!({ name: { "hash": head.hash_text(), "sequence": head.sequence } })
}

fn row_line(row: &AuditRow, head: &AuditHead) -> Value {
    let mut line = to_json(row);
    line["hash"] = head.hash_text().into();
    line
}

fn parse_start(line: &[u8]) -> Option<AuditHead> {
    let line: Value = serde_json::from_slice(line).ok()?;
    let digits = line["start"]["hash"].as_str()?;
    let mut hash = [0; 32];
    for (index, byte) in hash.iter_mut().enumerate() {
        *byte = u8::from_str_radix(digits.get(2 * index..2 * index + 2)?, 16).ok()?;
    }
    Some(AuditHead { sequence: line["start"]["sequence"].as_i64()?, hash })
}

fn parse_row(line: &Value) -> Option<AuditRow> {
    let text = |value: &Value| value.as_str().map(str::to_owned);
    Some(AuditRow {
        sequence: line["sequence"].as_i64()?,
        at: humantime::parse_rfc3339(line["at"].as_str()?).ok()?,
        relation: text(&line["relation"])?,
        operation: text(&line["operation"])?,
        subject: text(&line["subject"])?,
        object: text(&line["object"])?,
        decision: if line["decision"] == "granted" { Decision::Granted } else { Decision::Denied },
        item_count: line["item_count"].as_i64(),
        fields: line["fields"].as_array()?.iter().map(text).collect::<Option<_>>()?,
        correlation_id: text(&line["correlation_id"]),
        request_id: text(&line["request_id"])?,
    })
}
