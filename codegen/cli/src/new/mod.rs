//! `counterpart new`: creates a project from a template.

mod template;

use std::path::{Path, PathBuf};

use clap::Args;
use counterpart_build::config::RuntimeSource;

use self::template::Template;
use crate::arguments::Format;
use crate::exit_status::ExitStatus;
use crate::project::exists;
use crate::service::folder::part_of_package;
use crate::{flag_values, installation, service};

/// The folder of the generated crate.
const API: &str = "api";

/// Clap prints this after any mistake in the arguments, so it also tells where services come from.
const USAGE: &str = "\
counterpart new [OPTIONS] --template <KIND> <FOLDER>

To create a service from a contract, run `counterpart init CONTRACT` in an empty directory.";

const NEW_HELP: &str = "\
Examples:
  counterpart new my-postgres --template provisioner
  counterpart new my-cloud --template plugin";

/// Arguments of `counterpart new`.
#[derive(Debug, Args)]
#[command(override_usage = USAGE, after_help = NEW_HELP)]
pub(crate) struct New {
    /// Project directory, also used as the package name. Must not already contain a Rust package.
    folder: PathBuf,
    /// The kind of project to create.
    #[arg(long, value_name = "KIND", value_parser = template::parser())]
    template: &'static Template,
    /// Where to get the `counterpart` dependency. See `counterpart init --help`.
    #[arg(long, value_parser = flag_values::runtime, value_name = "SOURCE")]
    runtime: Option<RuntimeSource>,
    /// Output format for diagnostics.
    #[arg(long, value_enum, default_value_t = Format::Text)]
    format: Format,
}

pub(crate) fn run(arguments: &New) -> Result<ExitStatus, String> {
    if let Some(warning) = platform_warning(std::env::consts::FAMILY) {
        eprintln!("warning: {warning}");
    }
    check_new(&arguments.folder)?;

    let status =
        arguments.template.run(&arguments.folder, arguments.runtime.as_ref(), arguments.format)?;
    if status == ExitStatus::Success {
        service::report_runtime_access(arguments.runtime.as_ref());
        installation::warn_of_runtime_pins(&arguments.folder);
    }
    Ok(status)
}

/// The warning for an OS family on which the templates' dependencies don't compile.
fn platform_warning(family: &str) -> Option<&'static str> {
    (family != "unix").then_some(
        "this template needs Unix, so the project won't compile on this system\n  \
         help: build it in WSL or in a Linux container",
    )
}

/// Fails if the folder has a package already.
fn check_new(folder: &Path) -> Result<(), String> {
    match part_of_package(folder).or_else(|| Some(folder.join(API)).filter(|api| exists(api))) {
        Some(path) => Err(format!("`{}` already exists; specify a new directory", path.display())),
        None => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::platform_warning;

    #[test]
    fn templates_come_with_a_warning_on_windows() {
        assert!(platform_warning("windows").unwrap().contains("needs Unix"));
        assert_eq!(platform_warning("unix"), None);
    }
}
