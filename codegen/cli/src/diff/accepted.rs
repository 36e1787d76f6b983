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
use counterpart_diagnostic::FileText;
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

    /// Drops each entry that an older version of the file also has. It accepted an earlier change,
    /// and must not accept the same change again. Older exemptions still apply, without warnings.
    pub(super) fn inherit(&mut self, old_content: &[u8]) {
        for (line, text) in
            lines(old_content).into_iter().filter(|(_, text)| !text.starts_with('#'))
        {
            if let Some(Ok(old)) = Exemption::parse(line, &text) {
                for own in &mut self.exemptions {
                    own.is_inherited |= old.has_same_conditions(own);
                }
            } else if let Some(old) = Entry::parse(line, &text) {
                let same = (0..)
                    .zip(&self.entries)
                    .filter(|(_, own)| own.id == old.id && own.old_version == old.old_version);
                if let Some((at, _)) = same.min_by_key(|(_, own)| own.reason != old.reason) {
                    self.entries.remove(at);
                }
            }
        }
    }

    fn read_with(
        path: &Path,
        admit: impl Fn(Result<Exemption, String>) -> Result<Exemption, String>,
    ) -> Result<Self, String> {
        let file = path.display().to_string();
        let bytes =
            std::fs::read(path).map_err(|error| format!("failed to read `{file}`: {error}"))?;
        let mut entries = Vec::new();
        let mut exemptions = Vec::new();
        let lines = lines(&bytes);
        if let Some((line, _)) = lines.iter().find(|(_, text)| text.contains('\0')) {
            return Err(format!(
                "{file}:{line}: the file mixes encodings, as after `>>` in Windows PowerShell; \
                 remove the lines from here on, save it as UTF-8, and paste them again"
            ));
        }
        for (line, text) in lines.iter().filter(|(_, text)| !text.starts_with('#')) {
            let line = *line;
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
        is_id.then(|| Self { line, id: id.to_ascii_lowercase(), old_version, reason })
    }

    pub(super) fn accepts(&self, change: &Change, old_version: Option<&str>) -> bool {
        change.has_id(&self.id)
            && self.old_version.as_deref().is_none_or(|version| Some(version) == old_version)
    }
}

pub(crate) fn entry(comment: &str, key: &str) -> String {
    format!("# {}\n{key}\n", escape(comment))
}

/// The numbers and texts of a file's nonempty lines. An invalid byte can only be part of a comment
/// or a reason, since IDs are ASCII.
fn lines(bytes: &[u8]) -> Vec<(usize, String)> {
    // Appending or pasting leaves invisible characters inside the file.
    let text = FileText::decode(bytes).text.replace(['\u{feff}', '\u{200b}'], "");
    let text = text.replace("\r\n", "\n");
    let lines = (1..).zip(text.split(['\n', '\r']).map(|line| line.trim().to_owned()));
    lines.filter(|(_, text)| !text.is_empty()).collect()
}
