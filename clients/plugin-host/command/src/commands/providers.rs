//! Installed providers.

use std::io::IsTerminal;

use counterpart_console::{Failure, YesFlag, printable};
use counterpart_plugin_launcher::{LockedProvider, Signer};
use serde_json::json;

use crate::arguments::providers::{Install, ProviderCommand};
use crate::host::Host;
use crate::report::Report;

pub(super) async fn run(host: &Host, command: ProviderCommand) -> Result<(), Failure> {
    match command {
        ProviderCommand::Install(arguments) => install(host, arguments).await,
        ProviderCommand::Verify => verify(host).await,
    }
}

async fn install(host: &Host, arguments: Install) -> Result<(), Failure> {
    let launcher = host.launcher()?;
    let path = &arguments.path;
    let signer = match arguments.identity.zip(arguments.issuer) {
        Some((identity, issuer)) => Signer { identity, issuer },
        None => accept(launcher.signer(path).await?)?,
    };
    let (id, LockedProvider { version, signer, .. }) = launcher.install(path, signer).await?;
    let report = Report::new(format!("installed `{id}` {version}, signed by {signer}"));
    let report = report.value("provider", id.as_str()).value("version", version);
    host.reporter.done(&report.value("identity", signer.identity).value("issuer", signer.issuer))
}

/// Asks whether a signer is trusted.
fn accept(signer: Signer) -> Result<Signer, Failure> {
    if !std::io::stdin().is_terminal() {
        return Err(Failure::usage(format!(
            "the provider was signed by {signer}; if you trust this signer, pass both values with `--identity` and `--issuer`"
        )));
    }
    let question = format!("The provider was signed by {signer}. Trust this signer?");
    if YesFlag::default().confirm(&printable(&question, usize::MAX))? {
        Ok(signer)
    } else {
        Err(Failure::work("nothing was installed"))
    }
}

async fn verify(host: &Host) -> Result<(), Failure> {
    let launcher = host.launcher()?;
    let providers = launcher.lock_file()?.providers;
    let results = launcher.verify().await?;
    let failed = results.iter().filter(|(_, result)| result.is_err()).count();
    let rows = results.into_iter().map(|(id, result)| {
        let version = providers.get(&id).map(|provider| provider.version.clone());
        let problem = result.err().map(|error| error.reason.to_string());
        vec![json!(id.as_str()), json!(version), json!(problem.is_none()), json!(problem)]
    });
    let report = Report::default().table("providers", &["provider", "version", "verified", "problem"], rows);
    host.reporter.done(&report)?;
    match failed {
        0 => Ok(()),
        1 => Err(Failure::work("one provider cannot be used; `counterpart-plugins install PATH` replaces it")),
        failed => Err(Failure::work(format!(
            "{failed} providers cannot be used; `counterpart-plugins install PATH` replaces them"
        ))),
    }
}
