//! Secrets from outside the file: `!env NAME` and `!file PATH`.
//!
//! They are YAML tags, so no text or mapping that a user wants to pass on can be mistaken for one.

use std::env::{self, VarError};
use std::fs::File;
use std::path::Path;

use counterpart_secret_names::is_variable_name;

use crate::{Problem, Tagged};

/// Largest file with a secret, in MiB.
const MAX_MIB: u64 = 1;

/// The source of a secret.
#[derive(Debug, Clone)]
pub enum External {
    Variable(String),
    /// Relative to the YAML file.
    File(String),
}

impl External {
    pub fn new(Tagged { at, tag, text }: Tagged) -> Result<Self, Problem> {
        let external = match tag.as_str() {
            "!env" if is_variable_name(&text) => Ok(Self::Variable(text)),
            "!env" => Err("`!env` must be followed by a variable name, such as `DB_PASSWORD`"),
            "!file" if !["", "~", "null", "Null", "NULL"].contains(&text.as_str()) => {
                Ok(Self::File(text))
            }
            "!file" => Err("`!file` must be followed by a file path"),
            // Not quoted in the message: it can be a password that begins with `!`.
            _ => Err("the only tags are `!env NAME` and `!file PATH`; quote any text that starts \
                      with `!`"),
        };
        external.map_err(|message| Problem::error(at, message))
    }

    /// Reads the secret. `folder` is that of the YAML file.
    ///
    /// # Errors
    ///
    /// A sentence that names the variable or the file.
    pub fn read(&self, folder: &Path) -> Result<String, String> {
        let (name, value) = match self {
            Self::Variable(name) => (format!("the variable `{name}`"), read_variable(name)),
            Self::File(path) => {
                let path = folder.join(path);
                (format!("the file `{}`", path.display()), read_file(&path))
            }
        };
        // CI systems pass a secret that they do not have as empty text.
        let value =
            value.and_then(
                |value| if value.is_empty() { Err("is empty".to_owned()) } else { Ok(value) },
            );
        value.map_err(|reason| format!("{name} {reason}"))
    }
}

fn read_variable(name: &str) -> Result<String, String> {
    env::var(name).map_err(|error| match error {
        VarError::NotPresent => "is not set".to_owned(),
        VarError::NotUnicode(_) => "is not UTF-8".to_owned(),
    })
}

fn read_file(path: &Path) -> Result<String, String> {
    let read = File::open(path).and_then(|file| counterpart_files::read_at_most(file, MAX_MIB));
    let bytes = read.map_err(|error| format!("cannot be read: {error}"))?;
    let text = counterpart_files::decode_text(&bytes).map_err(|error| format!("is {error}"))?;
    // No variable or argument can hold it.
    if text.contains('\0') {
        return Err("contains a null character; save it as UTF-8".to_owned());
    }
    let text = text.replace("\r\n", "\n");
    // An editor ends a password with a line end, but a key in several lines can need its last one.
    let line = text.trim_end_matches('\n');
    Ok(if line.contains('\n') { text } else { line.to_owned() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn files_are_read_as_people_save_them() {
        let file = tempfile::NamedTempFile::new().unwrap();
        for (content, expected) in [
            (&b"word"[..], Ok("word")),
            (b"\xef\xbb\xbfword\r\n\r\n", Ok("word")),
            (b" two words \n", Ok(" two words ")),
            (b"first\r\nsecond\r\n", Ok("first\nsecond\n")),
            (b"\xff\xfew\0", Ok("w")),
            (b"caf\xe9", Err("is not valid UTF-8")),
            (b"w\0o\0", Err("contains a null character; save it as UTF-8")),
            (&vec![b'x'; (1 << 20) + 1], Err("cannot be read: it is larger than 1 MiB")),
        ] {
            std::fs::write(file.path(), content).unwrap();
            assert_eq!(read_file(file.path()), expected.map(str::to_owned).map_err(str::to_owned));
        }
    }
}
