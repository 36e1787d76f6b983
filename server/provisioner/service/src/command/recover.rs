//! `counterpart-provisioner recover`

use std::io::Write;
use std::path::Path;

use counterpart_process::command::{CommandResult, print};

use super::maintenance::{HELP, ResourceFlags, ServedFlags};
use super::runtime;
use crate::tofu::Resolutions;

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct Flags {
    #[command(flatten)]
    resource: ResourceFlags,
    /// Record an existing object, given its address and its ID for `tofu import`. Can be repeated
    ///
    /// Until you apply, this can also replace an object that you imported by mistake.
    #[arg(long, num_args = 2, value_names = ["ADDRESS", "ID"], allow_hyphen_values = true)]
    import: Vec<String>,
    /// Declare that these listed objects don't exist, so the next apply creates them
    ///
    /// Until you apply, this can also undo an import. The imported object isn't touched.
    #[arg(long, num_args = 1.., value_name = "ADDRESS")]
    absent: Vec<String>,
    /// Allow an import to this address even though another resource's state records the same type
    /// and ID, for example because that object is on another server
    ///
    /// Without an `--import` for the address, this allows the module's `import` block instead, for
    /// any ID, until this resource's next successful apply.
    #[arg(long, value_name = "ADDRESS")]
    allow_duplicate_id: Vec<String>,
    #[command(flatten)]
    served: ServedFlags,
}

pub(super) fn run(flags: &Flags, settings_file: Option<&Path>) -> CommandResult {
    let (module, target) = flags.resource.find(&flags.served, settings_file)?;
    let resolutions = Resolutions {
        imports: flags.import.as_chunks().0,
        absent: &flags.absent,
        allowed_duplicates: &flags.allow_duplicate_id,
    };
    let remaining = runtime()?.block_on(module.recover(&target, &resolutions))?;

    // Only the list goes to stdout, so that scripts can read it.
    let note = |text: &str| _ = writeln!(std::io::stderr(), "{text}");
    let resource = &remaining.resource;
    let allowed = resolutions.duplicates_for_import_blocks();
    for address in &allowed {
        note(&format!(
            "the next apply of {resource} may import any object to `{address}`, even if another \
             resource records its ID"
        ));
    }
    if remaining.is_new && !allowed.is_empty() {
        note("warning: this resource has no state yet; if it isn't new, check its name");
    }
    if remaining.unrecorded.is_empty() {
        note("no unrecorded resources remain; review `counterpart-control plan`, then apply it");
    } else {
        note(
            "check whether each object below exists, then rerun this command with `--import \
             ADDRESS ID` if it does, or `--absent ADDRESS` if it doesn't",
        );
        if let Some((variable, name)) = &remaining.generated_name {
            note(&format!("note: this resource's `{variable}` variable is `{name}`"));
        }
    }

    let lines = remaining.unrecorded.iter();
    let lines: Vec<_> = lines.map(|it| format!("{}\t{}\n", it.address(), it.status())).collect();
    print(&lines.concat())
}
