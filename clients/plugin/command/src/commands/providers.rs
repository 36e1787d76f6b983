//! Installed providers.

use std::ffi::OsString;
use std::io::IsTerminal;
use std::sync::Arc;

use counterpart_clients::console::{Failure, YesFlag, printable};
use counterpart_plugin_launcher::{
    DownloadLimits, InstallError, InstallRequest, Installation, Launcher, LockFile, ProviderId,
    PublicKey, Publisher, ReleaseTokens, Reproduction, Signer,
};
use serde_json::json;

use crate::arguments::providers::{Install, ProviderCommand};
use crate::host::Host;
use crate::installation::download_lines;
use crate::report::Report;

pub(super) async fn run(host: &Host, command: ProviderCommand) -> Result<(), Failure> {
    match command {
        ProviderCommand::Install(arguments) => install(host, arguments).await,
        ProviderCommand::Verify => verify(host).await,
        ProviderCommand::Uninstall { provider } => uninstall(host, &provider).await,
        ProviderCommand::Prune => prune(host).await,
    }
}

async fn install(host: &Host, mut arguments: Install) -> Result<(), Failure> {
    let limits = DownloadLimits::default().with_time(arguments.download_timeout.into());
    let lines = download_lines(Arc::clone(&host.reporter));
    let tokens = ReleaseTokens::from_environment().map_err(|error| failure(&error))?;
    let launcher = host
        .launcher()?
        .with_download_limits(limits)
        .with_download_progress(lines)
        .with_release_tokens(tokens);
    let Some(source) = arguments.source.take() else {
        return install_locked(host, &launcher, arguments.provider.as_ref()).await;
    };
    let mut is_declined = false;
    let accept = |signer: &Signer| {
        let answer = ask(signer);
        is_declined = answer == Some(false);
        answer == Some(true)
    };
    let request = request(source, arguments)?;
    if request.has_credentials() {
        host.reporter.note(
            "warning: the lock file omits the credentials in the URL, so other checkouts need a \
             token in `COUNTERPART_RELEASE_TOKENS`",
        );
    }
    match launcher.install_release(request, accept).await {
        Ok(installation) => host.reporter.done(&report(installation)),
        Err(_) if is_declined => Err(Failure::work("nothing was installed")),
        Err(error) => Err(failure(&error)),
    }
}

fn request(source: OsString, arguments: Install) -> Result<InstallRequest, Failure> {
    let mut request = arguments
        .platforms
        .into_iter()
        .fold(InstallRequest::new(source), InstallRequest::with_platform);
    if let Some((identity, issuer)) = arguments.identity.zip(arguments.issuer) {
        request = request.with_publisher(Publisher::Identity(Signer { identity, issuer }));
    }
    if let Some(path) = arguments.key {
        let key = PublicKey::read(&path).map_err(|error| Failure::usage(error.to_string()))?;
        request = request.with_publisher(Publisher::Key(key));
    }
    if let Some(provider) = arguments.provider {
        request = request.with_provider(provider);
    }
    if let Some(signature) = arguments.signature {
        request = request.with_signature(signature);
    }
    if let Some(name) = arguments.executable {
        request = request.with_executable(name);
    }
    Ok(if arguments.update { request.with_update() } else { request })
}

/// Asks whether a signer is trusted. Returns `None` without a terminal.
fn ask(signer: &Signer) -> Option<bool> {
    let question =
        printable(&format!("The provider was signed by {signer}. Trust this signer?"), usize::MAX);
    std::io::stdin().is_terminal().then(|| YesFlag::default().confirm(&question).ok()).flatten()
}

fn failure(error: &InstallError) -> Failure {
    match error {
        InstallError::Request(_) | InstallError::UnknownSigner(_) => {
            Failure::usage(error.to_string())
        }
        _ => Failure::work(error.to_string()),
    }
}

fn report(Installation { id, provider, publisher, changes, .. }: Installation) -> Report {
    let report =
        Report::new(format!("installed `{id}` {}, signed by {publisher}", provider.version));
    let report = report.value("provider", id.as_str()).value("version", provider.version);
    let report = report.value("platforms", provider.sha256.into_keys().collect::<Vec<_>>());
    let report = match publisher {
        Publisher::Key(key) => report.value("fingerprint", key.fingerprint()),
        _ => report
            .value("identity", provider.signer.identity)
            .value("issuer", provider.signer.issuer),
    };
    let rows = changes.into_iter().map(|change| json!([change.subject, change.old, change.new]));
    report.table("changes", &["lock_file", "old", "new"], rows)
}

/// Goes on after a failure, so that one run reports all of them.
async fn install_locked(
    host: &Host,
    launcher: &Launcher,
    only: Option<&ProviderId>,
) -> Result<(), Failure> {
    let mut providers = locked(host, launcher)?.providers;
    if let Some(only) = only {
        providers.retain(|id, _| id == only);
        if providers.is_empty() {
            return Err(not_locked(host, only));
        }
    }
    let mut rows = Vec::new();
    let mut problems = Vec::new();
    for (id, provider) in providers {
        let result = match launcher.install_locked(&id).await {
            Ok(Reproduction::AlreadyInstalled) => "already installed",
            Ok(_) => "installed",
            Err(error) => {
                problems.push(error.to_string());
                "failed"
            }
        };
        rows.push(json!([id.as_str(), provider.version, result]));
    }
    host.reporter.done(&Report::default().table(
        "providers",
        &["provider", "version", "result"],
        rows,
    ))?;
    if problems.is_empty() { Ok(()) } else { Err(Failure::work(problems.join("\n"))) }
}

async fn verify(host: &Host) -> Result<(), Failure> {
    const ADVICE: &str = "run `counterpart-plugins install` to install the providers in the lock \
                          file";
    let launcher = host.launcher()?;
    let providers = locked(host, &launcher)?.providers;
    let results = launcher.verify().await?;
    let failed = results.iter().filter(|(_, result)| result.is_err()).count();
    let rows = results.into_iter().map(|(id, result)| {
        let version = providers.get(&id).map(|provider| provider.version.clone());
        let problem = result.err().map(|error| error.reason.to_string());
        json!([id.as_str(), version, problem.is_none(), problem])
    });
    let report =
        Report::default().table("providers", &["provider", "version", "verified", "problem"], rows);
    host.reporter.done(&report)?;
    match failed {
        0 => Ok(()),
        1 => Err(Failure::work(format!("1 provider failed verification; {ADVICE}"))),
        failed => Err(Failure::work(format!("{failed} providers failed verification; {ADVICE}"))),
    }
}

async fn uninstall(host: &Host, id: &ProviderId) -> Result<(), Failure> {
    let provider = host.launcher()?.uninstall(id).await?.ok_or_else(|| not_locked(host, id))?;
    let report =
        Report::new(format!("uninstalled `{id}` {}; its stacks are unchanged", provider.version));
    host.reporter.done(&report.value("provider", id.as_str()).value("version", provider.version))
}

async fn prune(host: &Host) -> Result<(), Failure> {
    let deleted = host.launcher()?.prune().await.map_err(|error| failure(&error))?;
    let report = Report::new(match deleted.len() {
        0 => "nothing to delete".to_owned(),
        1 => "deleted 1 release".to_owned(),
        count => format!("deleted {count} releases"),
    });
    let rows = deleted.into_iter().map(|(id, digest)| json!([id.as_str(), digest.to_string()]));
    host.reporter.done(&report.table("deleted", &["provider", "sha256"], rows))
}

/// Fails without providers: in the wrong folder, a script must not take that for success.
fn locked(host: &Host, launcher: &Launcher) -> Result<LockFile, Failure> {
    let file = launcher.lock_file()?;
    let path = host.lock_file();
    if !file.providers.is_empty() {
        return Ok(file);
    }
    let problem = if path.exists() { "doesn't list any providers" } else { "does not exist" };
    Err(Failure::usage(format!(
        "the lock file `{}` {problem}; run `counterpart-plugins install PATH` to add a provider",
        path.display()
    )))
}

fn not_locked(host: &Host, id: &ProviderId) -> Failure {
    Failure::usage(format!(
        "the lock file `{}` doesn't list the provider `{id}`",
        host.lock_file().display()
    ))
}
