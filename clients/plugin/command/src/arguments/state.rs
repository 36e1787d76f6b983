//! The commands that work on the state.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use counterpart_clients::console::{ImportFlags, YesFlag};

use super::Stack;

#[derive(Debug, Subcommand)]
pub(crate) enum StateCommand {
    /// Write the stacks and their history as JSON, with all secrets
    ///
    /// From a server it takes only the stacks of this project. Exports do not contain earlier
    /// states.
    Export {
        /// A new file, which only you can read [default: standard output]
        #[arg(id = "export", value_name = "FILE")]
        path: Option<PathBuf>,
    },
    /// Add the stacks of an export to the state
    ///
    /// It adds all stacks of an export, or none. It is refused if the state has one of them, unless
    /// you pass `--replace`. Histories are merged. `-` reads standard input.
    Import {
        /// The output of `state export`, or a result that could not be stored
        #[arg(id = "export", value_name = "FILE")]
        path: PathBuf,
        /// Replace stacks that the state has already
        ///
        /// It first exports what it removes to `.counterpart/previous-….json`. If the state has
        /// changes that are newer than the export, `--replace` lists them and asks, as for an
        /// unknown effect. If the import would end the protection of a stack, it also needs
        /// `--end-protection`.
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        flags: ImportFlags,
    },
    /// Remove a stack from the state, and leave its resources as they are
    ///
    /// It is refused for a protected stack. It first exports what it removes to
    /// `.counterpart/previous-….json`.
    Forget(Edit),
    /// End the protection of a stack without `apply`, after it was removed from the configuration
    ///
    /// It ends the protection in the state, once the file no longer asks for it. It is for a stack
    /// on which every `apply` would delete something.
    Unprotect(Edit),
    /// List the earlier states of a stack that are kept
    Versions(Stack),
    /// Return to an earlier state of a stack, and leave its resources as they are
    ///
    /// A rollback lists the changes that are newer than the copy, and asks. It also brings back a
    /// stack that was forgotten.
    Rollback {
        #[command(flatten)]
        edit: Edit,
        /// The number as `state versions` lists it
        #[arg(value_name = "VERSION")]
        number: i64,
    },
}

#[derive(Debug, Args)]
pub(crate) struct Edit {
    #[command(flatten)]
    pub(crate) stack: Stack,
    #[command(flatten)]
    pub(crate) yes: YesFlag,
}

#[derive(Debug, Args)]
pub(crate) struct ImportState {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// A `terraform.tfstate`, or the output of `tofu state pull`
    #[arg(value_name = "FILE")]
    pub(crate) path: PathBuf,
}

#[derive(Debug, Args)]
pub(crate) struct ExportState {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// A new file, which only you can read
    #[arg(value_name = "FILE")]
    pub(crate) path: PathBuf,
}

/// Whether a URL with credentials is in a place where an error would repeat it, as that of a file
/// or an environment.
pub(super) fn has_stray_url(arguments: impl Iterator<Item = OsString>) -> bool {
    /// The value of `--filter` is free text.
    const OPTIONS: [&str; 2] = ["--state", "--filter"];
    let arguments = arguments.map(|argument| argument.to_string_lossy().to_lowercase());
    let own: Vec<String> = arguments.take_while(|argument| argument != "--").collect();
    own.iter().zip(own.iter().skip(1)).any(|(previous, argument)| {
        let option = argument.split_once('=').map_or("", |(option, _)| option);
        let is_url =
            ["postgres://", "postgresql://"].iter().any(|scheme| argument.contains(scheme));
        is_url && !OPTIONS.contains(&previous.as_str()) && !OPTIONS.contains(&option)
    })
}
