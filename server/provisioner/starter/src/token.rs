//! The bearer token that the control plane sends, and where a provisioner finds it.

use std::env::VarError;
use std::fmt;
use std::path::{Path, PathBuf};

/// Holds the token itself. It has no flag, since other users can see a command line.
const VARIABLE: &str = "COUNTERPART_PROVISIONER_TOKEN";

/// The variables that can supply the token.
pub(crate) const TOKEN_VARIABLES: &[&str] = &[VARIABLE, "COUNTERPART_PROVISIONER_TOKEN_FILE"];

/// The flag `--provisioner-token-file`, for [`clap`].
// The names are long because a provisioner may have a `--token-file` of its own, and its
// environment other tokens.
#[derive(Debug, Clone, clap::Args)]
#[group(skip)]
pub struct TokenFlag {
    #[arg(
        long,
        env = "COUNTERPART_PROVISIONER_TOKEN_FILE",
        hide_env_values = true,
        value_name = "FILE"
    )]
    #[arg(help = "File containing the bearer token for calls to the provisioner. Without it, \
                  the token is read from COUNTERPART_PROVISIONER_TOKEN, if that's set")]
    provisioner_token_file: Option<PathBuf>,
}

/// A bearer token. `Debug` does not show it.
#[derive(Clone)]
pub struct Token(String);

impl TokenFlag {
    /// Reads the token from the file, or else from `COUNTERPART_PROVISIONER_TOKEN`; `None` if
    /// neither is set.
    ///
    /// The error is a sentence for the operator, and never contains the token.
    pub fn read(&self) -> Result<Option<Token>, String> {
        match (&self.provisioner_token_file, std::env::var(VARIABLE)) {
            (Some(path), _) => Token::read(path).map(Some),
            (None, Ok(text)) => {
                Token::parse(&text).map(Some).map_err(|fault| format!("{VARIABLE} {fault}"))
            }
            (None, Err(VarError::NotUnicode(_))) => Err(format!("{VARIABLE} is not UTF-8")),
            (None, Err(VarError::NotPresent)) => Ok(None),
        }
    }
}

impl Token {
    /// The token itself, as it follows `Bearer` in the header `Authorization`.
    pub fn expose(&self) -> &str {
        &self.0
    }

    /// Errors do not name the path, which may be a token that was given in its place.
    fn read(path: &Path) -> Result<Self, String> {
        let invalid =
            |fault: &str| format!("the file in {VARIABLE}_FILE (--provisioner-token-file) {fault}");
        let text = counterpart_files::read_text(path)
            .map_err(|error| invalid(&format!("cannot be read: {error}")))?;
        Self::parse(&text).map_err(invalid)
    }

    /// Editors add line ends, which are no part of the token.
    fn parse(text: &str) -> Result<Self, &'static str> {
        match text.trim() {
            "" => Err("is empty; generate a token with `openssl rand -hex 32`"),
            token if token.starts_with("${") => Err("is a variable that wasn't expanded"),
            token if token.bytes().all(|byte| byte.is_ascii_graphic()) => {
                Ok(Self(token.to_owned()))
            }
            _ => Err("must contain a single ASCII token without spaces"),
        }
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token(..)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_reads_the_same_however_it_was_saved() {
        for text in ["a+b=", "a+b=\n", "a+b= \r\n\r\n"] {
            assert_eq!(Token::parse(text).unwrap().expose(), "a+b=");
        }
        for text in ["", "\n", "a\nb", "Bearer a", "ä", "${TOKEN}"] {
            assert!(Token::parse(text).is_err(), "{text}");
        }
    }
}
