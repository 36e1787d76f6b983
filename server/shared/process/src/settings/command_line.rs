//! Fills the flags of a program from its command line, its variables and its settings file.

use super::{ConfigFlag, InvalidSettings};
use clap::error::{ContextKind, ErrorKind};
use clap::{ArgMatches, Command, Parser};
use std::ffi::OsString;
use std::path::PathBuf;

/// Parses the command line of this process. Like [`clap::Parser::parse`], it exits after the help
/// or a usage error.
///
/// If the program has the [`ConfigFlag`], its file sets the flags that neither the command line nor
/// a variable sets. The flag `--postgres` with the variable `COUNTERPART_POSTGRES_URL` has the keys
/// `postgres` and `postgres_url`.
///
/// Values of variables and of the file can be secrets, so they appear neither in the help nor in
/// errors.
pub fn parse<C: Parser>() -> Result<C, InvalidSettings> {
    parse_from(std::env::args_os())
}

/// [`parse`] for other arguments, of which the first is the name of the program.
pub fn parse_from<C: Parser>(
    arguments: impl IntoIterator<Item: Into<OsString>>,
) -> Result<C, InvalidSettings> {
    let arguments: Vec<OsString> = arguments.into_iter().map(Into::into).collect();
    try_parse(&arguments).map_err(|error| match error {
        ParseError::HelpOrUsage(error) => error.exit(),
        ParseError::Settings(invalid) => invalid,
    })
}

enum ParseError {
    HelpOrUsage(clap::Error),
    Settings(InvalidSettings),
}

fn try_parse<C: Parser>(arguments: &[OsString]) -> Result<C, ParseError> {
    let command = hide_variables(C::command());
    // The first pass finds the file, or ends with the help. It ignores errors, since the file may
    // have required settings.
    let first = command
        .clone()
        .ignore_errors(true)
        .try_get_matches_from(arguments)
        .map_err(ParseError::HelpOrUsage)?;
    let command =
        ConfigFlag { config: config_path(&first) }.apply(command).map_err(ParseError::Settings)?;
    let parsed = command
        .try_get_matches_from(arguments)
        .and_then(|mut matches| C::from_arg_matches_mut(&mut matches));
    parsed.map_err(|error| hide_value(error, arguments))
}

fn hide_variables(command: Command) -> Command {
    command.mut_args(|flag| flag.hide_env_values(true)).mut_subcommands(hide_variables)
}

fn config_path(matches: &ArgMatches) -> Option<PathBuf> {
    let own = matches.try_get_raw("config").ok().flatten().and_then(|mut paths| paths.next());
    own.map(PathBuf::from).or_else(|| config_path(matches.subcommand()?.1))
}

/// Replaces an error about a value that the user did not type. Its reason goes too, since parsers
/// quote their input.
fn hide_value(error: clap::Error, arguments: &[OsString]) -> ParseError {
    let is_about_value =
        matches!(error.kind(), ErrorKind::InvalidValue | ErrorKind::ValueValidation);
    let value = error.get(ContextKind::InvalidValue).map(ToString::to_string);
    let is_typed = value.is_some_and(|value| {
        arguments.iter().any(|typed| typed.to_string_lossy().contains(&value))
    });
    if !is_about_value || is_typed {
        return ParseError::HelpOrUsage(error);
    }
    let flag = error
        .get(ContextKind::InvalidArg)
        .map_or_else(|| "a flag".to_owned(), |flag| format!("`{flag}`"));
    ParseError::Settings(InvalidSettings(vec![format!(
        "invalid value for {flag} in its variable or in the settings file; see `--help` for valid \
         values"
    )]))
}

#[cfg(test)]
mod tests;
