//! The commands that work on the state.

use std::ffi::OsString;
use std::path::PathBuf;

use clap::{Args, Subcommand};
use counterpart_clients::console::{ImportFlags, YesFlag};

use super::{Limit, Stack};

#[derive(Debug, Subcommand)]
pub(crate) enum StateCommand {
    /// Export the stacks and their history as JSON, including all secrets
    ///
    /// If the state is on a server, only this project's stacks are exported. Earlier state versions
    /// aren't included.
    Export {
        /// File to create, readable only by you [default: stdout]
        #[arg(id = "export", value_name = "FILE")]
        path: Option<PathBuf>,
    },
    /// Add exported stacks to the state
    ///
    /// The import is all or nothing. It fails if any of the stacks is already in the state, unless
    /// you pass `--replace`. Histories are merged. Use `-` to read from stdin.
    Import {
        /// Output of `state export`, or a result that couldn't be saved to the state
        #[arg(id = "export", value_name = "FILE")]
        path: PathBuf,
        /// Replace stacks that are already in the state
        ///
        /// The replaced stacks are first backed up to `.counterpart/previous-….json`. If the state
        /// has changed since the export, `--replace` lists the changes and requires the same
        /// confirmation as a change with unknown effects. If the import would remove a stack's
        /// protection, you also need `--end-protection`.
        #[arg(long)]
        replace: bool,
        #[command(flatten)]
        flags: ImportFlags,
    },
    /// Remove a stack from the state without touching its resources
    ///
    /// Fails if the stack is protected. The removed data is first backed up to
    /// `.counterpart/previous-….json`.
    Forget(Edit),
    /// Remove a stack's protection without running `apply`
    ///
    /// Turn off protection in the configuration file first, then run this to update the state. It's
    /// meant for stacks where any `apply` would delete something.
    Unprotect(Edit),
    /// List the saved versions of a stack's state
    Versions(Stack),
    /// Roll back a stack's state to an earlier version, without touching its resources
    ///
    /// Lists the changes made since that version and asks for confirmation. You can also use this
    /// to bring back a forgotten stack.
    Rollback {
        #[command(flatten)]
        edit: Edit,
        /// Version number, as listed by `state versions`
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
    /// A `terraform.tfstate` file, or the output of `tofu state pull`
    #[arg(value_name = "FILE")]
    pub(crate) path: PathBuf,
}

#[derive(Debug, Args)]
pub(crate) struct ExportState {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// File to create, readable only by you
    #[arg(value_name = "FILE")]
    pub(crate) path: PathBuf,
}

#[derive(Debug, Args)]
pub(crate) struct Recover {
    #[command(flatten)]
    pub(crate) stack: Stack,
    /// Record an existing object, given its address and its ID for `tofu import`. Can be repeated
    ///
    /// Until you apply, this can also replace an object that you imported by mistake.
    #[arg(long, num_args = 2, value_names = ["ADDRESS", "ID"], allow_hyphen_values = true)]
    pub(crate) import: Vec<String>,
    /// Declare that these listed resources don't exist, so the next `apply` creates them
    ///
    /// Until you apply, this can also undo an import. The imported object isn't touched.
    #[arg(long, num_args = 1.., value_name = "ADDRESS")]
    pub(crate) absent: Vec<String>,
    /// Allow an import to this address even though another stack on this machine records the same
    /// type and ID, for example because that object is on another server
    #[arg(long, value_name = "ADDRESS", requires = "import")]
    pub(crate) allow_duplicate_id: Vec<String>,
    #[command(flatten)]
    pub(crate) limit: Limit,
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
