//! The bearer token that the control plane sends, and where a provisioner finds it.

use std::env::VarError;
use std::fmt;
use std::path::{Path, PathBuf};

use clap::{Arg, ArgMatches, Command, value_parser};

/// Holds the token itself. It has no flag, since other users can see a command line.
const VARIABLE: &str = "COUNTERPART_TOKEN";
/// The id of the flag, which differs from that of any field in a program's own flags.
const ID: &str = "counterpart-token-file";

/// The flag `--token-file`, for [`clap`].
///
/// If the command already has a flag of this name, this one is called `--caller-token-file`.
#[derive(Debug, Clone, Default)]
pub struct TokenFlag(Option<PathBuf>);

/// A bearer token. `Debug` does not show it.
#[derive(Clone)]
pub struct Token(String);

impl TokenFlag {
    /// Reads the token from the file, or else from `COUNTERPART_TOKEN`; `None` if neither is set.
    ///
    /// The error is a sentence for the operator, and never contains the token.
    pub fn read(&self) -> Result<Option<Token>, String> {
        match (&self.0, std::env::var(VARIABLE)) {
            (Some(path), _) => Token::read(path).map(Some),
            (None, Ok(text)) => Token::parse(&text).map(Some).map_err(|fault| format!("{VARIABLE} {fault}")),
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
        let invalid = |fault: &str| format!("the file in COUNTERPART_TOKEN_FILE (--token-file) {fault}");
        let text = std::fs::read_to_string(path).map_err(|error| invalid(&format!("cannot be read: {error}")))?;
        Self::parse(&text).map_err(invalid)
    }

    /// Editors add a byte order mark and line ends, which are no part of the token.
    fn parse(text: &str) -> Result<Self, &'static str> {
        match text.trim_start_matches('\u{feff}').trim() {
            "" => Err("is empty; `openssl rand -hex 32` prints a token"),
            token if token.bytes().all(|byte| byte.is_ascii_graphic()) => Ok(Self(token.to_owned())),
            _ => Err("must contain one token, of ASCII characters without spaces"),
        }
    }
}

impl fmt::Debug for Token {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Token(..)")
    }
}

impl clap::Args for TokenFlag {
    fn augment_args(command: Command) -> Command {
        // A provisioner may have this flag for the system behind it.
        let (name, variable) = if command.get_arguments().any(|flag| flag.get_long() == Some("token-file")) {
            ("caller-token-file", "COUNTERPART_CALLER_TOKEN_FILE")
        } else {
            ("token-file", "COUNTERPART_TOKEN_FILE")
        };
        let flag = Arg::new(ID).long(name).env(variable).hide_env_values(true).value_name("FILE");
        let help = "File with the bearer token that callers of the provisioner send. Without it, the token is the value \
                    of COUNTERPART_TOKEN, if that is set";
        command.arg(flag.value_parser(value_parser!(PathBuf)).help(help))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl clap::FromArgMatches for TokenFlag {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        Ok(Self(matches.get_one::<PathBuf>(ID).cloned()))
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        self.0 = Self::from_arg_matches(matches)?.0.or(self.0.take());
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_token_reads_the_same_however_it_was_saved() {
        for text in ["a+b=", "a+b=\n", "\u{feff}a+b= \r\n\r\n"] {
            assert_eq!(Token::parse(text).unwrap().expose(), "a+b=");
        }
        for text in ["", "\n", "a\nb", "Bearer a", "ä"] {
            assert!(Token::parse(text).is_err(), "{text}");
        }
    }
}
