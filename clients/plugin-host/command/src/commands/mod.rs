//! The commands, one function each.

mod changes;
mod data;
mod plans;
mod providers;
mod views;

use std::sync::Arc;

use counterpart_console::{Failure, JsonFlag};

use crate::arguments::{Arguments, Command};
use crate::host::Host;
use crate::reporter::Reporter;

pub(crate) async fn run(Arguments { common, command }: Arguments) -> Result<(), Failure> {
    let reporter = Arc::new(Reporter::new(JsonFlag { json: common.json }));
    let host = Host::new(common, Arc::clone(&reporter));
    Box::pin(dispatch(host, command)).await.map_err(|failure| reporter.end_with(failure))
}

async fn dispatch(host: Host, command: Command) -> Result<(), Failure> {
    match command {
        Command::Providers(command) => providers::run(&host, command).await,
        Command::Validate { environment } => plans::validate(&host.project()?, environment.as_deref()).await,
        Command::Plan(stack) => plans::plan(&host.project()?, &stack).await,
        Command::Preview(stack) => plans::preview(&host.project()?, &stack).await,
        Command::Cost(stack) => plans::cost(&host.project()?, &stack).await,
        Command::Apply(stack) => changes::apply(&host.project()?, &stack).await,
        Command::Refresh(stack) => changes::refresh(&host.project()?, &stack).await,
        Command::Destroy(arguments) => changes::destroy(&host.project()?, &arguments).await,
        Command::Teardown(arguments) => changes::teardown(&host.project()?, &arguments).await,
        Command::Status(stack) => views::status(&host.project()?, &stack).await,
        Command::Logs(arguments) => views::logs(&host.project()?, arguments).await,
        Command::Exec(arguments) => views::exec(&host.project()?, arguments).await,
        Command::Outputs(arguments) => views::outputs(&host.project()?, arguments).await,
        Command::Credentials(arguments) => views::credentials(&host.project()?, arguments).await,
        Command::Backup(arguments) => data::backup(&host.project()?, &arguments).await,
        Command::Restore(arguments) => data::restore(&host.project()?, arguments).await,
        Command::History(arguments) => data::history(&host.project()?, &arguments).await,
    }
}
