//! Reads the relationships that an operator has written, for the server and for the commands.

use crate::serve::schema;
use counterpart_identity::{PrincipalType, encode_subject};
use counterpart_process::Failure;
use counterpart_provider_bundles::with_canonical_id;
use counterpart_relationships::Relationship;
use counterpart_relationships::document::{self, DocumentError, Line, LineError};
use std::collections::BTreeSet;
use std::path::Path;

/// The content of a relationships file.
#[derive(Debug, Default)]
pub(crate) struct RelationshipsText {
    /// With ids as checks spell them.
    pub(crate) effective: BTreeSet<Relationship>,
    /// The original spellings of those that were respelled.
    pub(crate) respelled: Vec<Relationship>,
    pub(crate) ineffective: Vec<Ineffective>,
}

/// A valid relationship with an id that no object can have, such as a slug.
#[derive(Debug)]
pub(crate) struct Ineffective {
    pub(crate) relationship: Relationship,
    pub(crate) error: LineError,
}

impl RelationshipsText {
    pub(crate) fn read(path: &Path) -> Result<Self, Failure> {
        Self::parse(
            path,
            &counterpart_files::read_text(path).map_err(|error| Failure::in_file(path, &error))?,
        )
    }

    pub(crate) fn parse(path: &Path, text: &str) -> Result<Self, Failure> {
        let folder = path.parent().unwrap_or(Path::new(""));
        let read_file = |name: &str| {
            counterpart_files::read_text(folder.join(name)).map_err(|error| error.to_string())
        };
        let lines = document::parse_lines(text, &*schema()?, &read_file)
            .map_err(|error| Failure::in_file(path, &with_encoded_subjects(error, text)))?;
        let mut content = Self::default();
        lines.into_iter().for_each(|line| content.add(line));
        Ok(content)
    }

    fn add(&mut self, Line { number, relationship }: Line) {
        match with_canonical_id(&relationship) {
            Ok(canonical) => {
                self.respelled.extend((canonical != relationship).then_some(relationship));
                self.effective.insert(canonical);
            }
            Err(unknown) => {
                let error = LineError { line: number, message: unknown.to_string() };
                self.ineffective.push(Ineffective { relationship, error });
            }
        }
    }
}

/// Fails if there is any line, and names all of them.
pub(crate) fn refuse<'a>(
    path: &Path,
    lines: impl IntoIterator<Item = &'a Ineffective>,
) -> Result<(), Failure> {
    let errors: Vec<_> = lines.into_iter().map(|line| line.error.clone()).collect();
    if errors.is_empty() { Ok(()) } else { Err(Failure::in_file(path, &DocumentError { errors })) }
}

/// Tells how to write a subject such as `user:ada@example.com`.
fn with_encoded_subjects(mut error: DocumentError, text: &str) -> DocumentError {
    let lines: Vec<_> = text.lines().collect();
    for LineError { line, message } in &mut error.errors {
        if let Some(subject) =
            lines.get(line.saturating_sub(1)).and_then(|line| encoded_subject(line))
        {
            message.push_str(&format!("; write this subject as `{subject}`"));
        }
    }
    error
}

fn encoded_subject(line: &str) -> Option<String> {
    line.match_indices(['@', ' ', '\t']).find_map(|(at, _)| {
        let (principal_type, subject) = line.get(at + 1..)?.trim_end().split_once(':')?;
        PrincipalType::from_name(principal_type)?;
        let id = encode_subject(subject)
            .filter(|id| id != subject && !subject.contains([' ', '*', '[']))?;
        Some(format!("{principal_type}:{id}"))
    })
}
