//! `counterpart-provisioner adopt`

use counterpart::Uuid;
use counterpart_process::command::{CommandResult, print};
use counterpart_process::settings::SettingsCheck;
use counterpart_provisioner_starter::Target;

use super::backend::BackendFlags;

const HELP: &str = "\
The provisioner only changes and removes databases that it has created or adopted. Adoption keeps the data. It gives the
database, and what its owner or the administrator owns in it, to the role of the resource. Removing the resource then
deletes the database.

Use the same `--postgres`, `--secrets` and `--secrets-url` as for `serve`.";

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct Flags {
    /// Id of the application
    #[arg(long, value_name = "UUID")]
    application: Uuid,
    /// Environment of the resource, such as `prod`
    #[arg(long, value_name = "NAME")]
    environment: String,
    /// Id of the resource, such as `shop-db`
    #[arg(long, value_name = "ID")]
    id: String,
    /// Present name of the database, which is renamed [default: the name that the resource's
    /// database has]
    ///
    /// The database must have no connections. Omit the flag if the name is right.
    #[arg(long, value_name = "DATABASE")]
    from: Option<String>,
    #[command(flatten)]
    backend: BackendFlags,
}

pub(super) fn run(flags: &Flags) -> CommandResult {
    let mut check = SettingsCheck::default();
    let missing = || "`adopt` needs COUNTERPART_POSTGRES_URL (--postgres)".to_owned();
    let postgres = check.take(flags.backend.open()?.postgres.ok_or_else(missing));
    let postgres = check.finish(postgres)?;
    let target = Target::new(flags.application, Some(&flags.environment), &flags.id);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let name = runtime.block_on(postgres.adopt(&target, flags.from.as_deref()))?;
    print(&format!(
        "{name} now belongs to {}/{}; removing that resource deletes it\n",
        flags.environment, flags.id
    ))
}
