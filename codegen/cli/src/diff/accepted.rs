//! The file of accepted changes.
//!
//! ```text
//! # Agreed with the only caller.
//! request-max-length-decreased:3f1c09a2b7de@1.4.0  no stored name is longer
//! ```
//!
//! An id covers the rule, the place and the old and new value, so an entry accepts no other change.
//! `@VERSION` also ties it to the old version, in case the very same change is taken back and made
//! again.
//! A line that begins with `exempt` is an [`Exemption`].

use std::path::Path;

use counterpart_build::verdict::Change;
use counterpart_diagnostic::render::escape;

use super::exemption::Exemption;

/// The number of hexadecimal digits at the end of an id.
const HASH_LENGTH: usize = 12;

pub(crate) struct Accepted {
    pub(crate) file: String,
    pub(crate) entries: Vec<Entry>,
    pub(super) exemptions: Vec<Exemption>,
}

pub(crate) struct Entry {
    pub(crate) line: usize,
    pub(crate) id: String,
    pub(crate) old_version: Option<String>,
    pub(super) reason: String,
    /// True if the old revision's file already had the entry, so its change is probably history.
    pub(super) is_inherited: bool,
}

impl Accepted {
    pub(crate) fn read(path: &Path) -> Result<Self, String> {
        Self::read_with(path, |exemption| exemption)
    }

    /// Reads the file for a command that would ignore exemptions, and so refuses them, whether or
    /// not they are valid.
    pub(crate) fn read_ids(path: &Path) -> Result<Self, String> {
        let refusal = "`exempt` only works with `diff`; list the IDs printed by `--format \
                       accepted`, or use `--skip`";
        Self::read_with(path, |_| Err(refusal.to_owned()))
    }

    /// Marks the lines that an older version of the file also has, which then cause no warnings.
    pub(super) fn mark_inherited(&mut self, old_content: &[u8]) {
        let Ok(old) = Self::parse(String::new(), old_content, |exemption| exemption) else {
            return;
        };
        for entry in &mut self.entries {
            entry.is_inherited = old
                .entries
                .iter()
                .any(|known| known.id == entry.id && known.old_version == entry.old_version);
        }
        for exemption in &mut self.exemptions {
            exemption.is_inherited =
                old.exemptions.iter().any(|known| known.has_same_conditions(exemption));
        }
    }

    fn read_with(
        path: &Path,
        admit: impl Fn(Result<Exemption, String>) -> Result<Exemption, String>,
    ) -> Result<Self, String> {
        let file = path.display().to_string();
        let bytes =
            std::fs::read(path).map_err(|error| format!("failed to read `{file}`: {error}"))?;
        Self::parse(file, &bytes, admit)
    }

    fn parse(
        file: String,
        bytes: &[u8],
        admit: impl Fn(Result<Exemption, String>) -> Result<Exemption, String>,
    ) -> Result<Self, String> {
        let text = decode(bytes).replace("\r\n", "\n").replace(['\u{feff}', '\u{200b}'], "");
        let lines = (1..).zip(text.split(['\n', '\r']).map(str::trim));
        let mut entries = Vec::new();
        let mut exemptions = Vec::new();
        for (line, text) in lines.filter(|(_, text)| !text.is_empty() && !text.starts_with('#')) {
            let located = |message: String| format!("{file}:{line}: {}", escape(&message));
            if let Some(exemption) = Exemption::parse(line, text) {
                exemptions.push(admit(exemption).map_err(located)?);
                continue;
            }
            entries.push(Entry::parse(line, text).ok_or_else(|| {
                located(format!(
                    "expected a change ID such as `request-max-length-decreased:3f1c09a2b7de`, an \
                     exemption such as `exempt rule=operation-removed`, or a `#` comment, found \
                     `{text}`"
                ))
            })?);
        }
        Ok(Self { file, entries, exemptions })
    }
}

impl Entry {
    /// Also reads an id that was copied from a report, with `id:` or backticks.
    fn parse(line: usize, text: &str) -> Option<Self> {
        let text = text.trim_start_matches("- ").trim_start_matches("id: ").trim_start();
        let (key, reason) = text.split_at(
            text.find(|found: char| found.is_whitespace() || found == '#').unwrap_or(text.len()),
        );
        let key = key.trim_matches(['`', ':', ',']);
        let (id, old_version) =
            key.split_once('@').map_or((key, None), |(id, version)| (id, Some(version.to_owned())));
        let (rule, hash) = id.split_once(':')?;
        let is_id = !rule.is_empty()
            && hash.len() == HASH_LENGTH
            && hash.bytes().all(|byte| byte.is_ascii_hexdigit());
        let reason = reason.trim_start().trim_start_matches('#').trim().to_owned();
        is_id.then(|| Self {
            line,
            id: id.to_ascii_lowercase(),
            old_version,
            reason,
            is_inherited: false,
        })
    }

    pub(super) fn accepts(&self, change: &Change, old_version: Option<&str>) -> bool {
        change.has_id(&self.id)
            && self.old_version.as_deref().is_none_or(|version| Some(version) == old_version)
    }
}

pub(crate) fn entry(comment: &str, key: &str) -> String {
    format!("# {}\n{key}\n", escape(comment))
}

/// Windows PowerShell writes UTF-16 for `>`. Other encodings are read as UTF-8, which keeps their
/// ASCII text.
pub(crate) fn decode(bytes: &[u8]) -> String {
    let unit: fn([u8; 2]) -> u16 = match bytes {
        [0xFF, 0xFE, ..] => u16::from_le_bytes,
        [0xFE, 0xFF, ..] => u16::from_be_bytes,
        _ => return String::from_utf8_lossy(bytes).into_owned(),
    };
    String::from_utf16_lossy(&bytes.as_chunks().0.iter().copied().map(unit).collect::<Vec<_>>())
}
