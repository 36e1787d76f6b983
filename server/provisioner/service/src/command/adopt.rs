//! `counterpart-provisioner adopt`

use counterpart::Uuid;
use counterpart_process::command::{CommandResult, print};
use counterpart_provisioner_starter::Target;

use super::backend::BackendFlags;
use super::{checked, runtime};

const HELP: &str = "\
The provisioner only changes and removes databases that it created or adopted. Adopting a database
keeps its data, and transfers it to the resource's role, along with any objects in it that belong to
its previous owner or the administrator. From then on, removing the resource deletes the database.

Use the same `--postgres`, `--secrets` and `--secrets-url` as for `serve`.";

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct Flags {
    /// Application ID
    #[arg(long, value_name = "UUID")]
    application: Uuid,
    /// Resource's environment, such as `prod`
    #[arg(long, value_name = "NAME")]
    environment: String,
    /// Resource ID, such as `shop-db`
    ///
    /// For a resource that was moved, pass the ID and environment that `counterpart-control status`
    /// shows after "known as".
    #[arg(long, value_name = "ID")]
    id: String,
    /// Current name of the database, which will be renamed [default: the resource's database name]
    ///
    /// The database must have no open connections. Omit this flag if it already has the right name.
    #[arg(long, value_name = "DATABASE")]
    from: Option<String>,
    #[command(flatten)]
    backend: BackendFlags,
}

pub(super) fn run(flags: &Flags) -> CommandResult {
    let missing = || "`adopt` needs COUNTERPART_POSTGRES_URL (--postgres)".to_owned();
    let postgres = checked(flags.backend.open()?.postgres.ok_or_else(missing))?;
    let target = Target::new(flags.application, Some(&flags.environment), &flags.id);
    let name = runtime()?.block_on(postgres.adopt(&target, flags.from.as_deref()))?;
    print(&format!(
        "{name} now belongs to {}/{}; removing that resource deletes it\n",
        flags.environment, flags.id
    ))
}
