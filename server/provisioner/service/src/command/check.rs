//! `counterpart-provisioner check`

use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use counterpart_process::command::CommandResult;
use counterpart_process::{Failure, Signal, Signals};
use counterpart_provisioner_kit::{Format, Rule, Run, check_rules};
use counterpart_provisioner_starter::TokenFlag;

use super::{checked, runtime};

const HELP: &str = "\
The checks create, change and remove resources of one type, using names that contain `kit-`. They
also send invalid requests, so run them against a test instance. Each failure includes a `curl`
command that reproduces it.

Without `--fixture`, the checks use the `managed-resource/directory` type provided by
`counterpart-provisioner serve`. A fixture is a YAML file:
  kind: managed-resource
  type: postgres
  good: { flavor: small, version: '16' }       # settings to create a resource
  second: { flavor: large, version: '16' }     # settings to change it to
  failing: { flavor: small, version: '1' }     # optional: settings that make the apply fail
  refused: { flavor: none, version: '16' }     # optional: settings that make the plan fail
  environment: test                            # optional
  second-environment: staging                  # optional
  sensitive: [password]                        # optional: outputs that are secrets
  outputs: { type: object, properties: … }     # optional: JSON schema of the outputs
  hooks:                                       # optional: shell commands
    restart: systemctl restart my-provisioner
    stop-backend: systemctl stop postgresql
    start-backend: systemctl start postgresql

Exit codes:
  0  no `must` rule was violated
  1  a `must` rule was violated
  2  invalid usage, a connection failure, a failed hook or an interruption";

#[derive(Debug, clap::Args)]
#[command(after_help = HELP)]
pub(super) struct Flags {
    /// Provisioner URL, as used by control planes, such as `http://localhost:8080`
    url: String,
    /// File describing the resource type to test
    ///
    /// `second-environment` defaults to the first environment with a `-2` suffix. Outputs listed in
    /// `sensitive` must be https references, and `outputs` is a JSON schema, as in the catalog.
    /// Hooks must not return until their work is complete.
    #[arg(long, value_name = "FILE")]
    fixture: Option<PathBuf>,
    /// Only send the requests needed to check this rule, such as `P-17`. Can be repeated
    #[arg(long, value_name = "RULE", value_parser = super::parse_rule)]
    rule: Vec<&'static Rule>,
    /// Header to add to every request, for example for credentials. Can be repeated
    #[arg(short = 'H', long, value_name = "NAME: VALUE", value_parser = parse_header)]
    header: Vec<(String, String)>,
    #[command(flatten)]
    token: TokenFlag,
    /// Timeout for each operation
    #[arg(long, value_name = "DURATION", default_value = "30m")]
    operation_limit: humantime::Duration,
    /// Timeout for each response
    #[arg(long, value_name = "DURATION", default_value = "60s")]
    timeout: humantime::Duration,
    /// Report format: `text`, `json` or `junit`
    ///
    /// Each rule's result is `pass`, `skip` (not checked), `warn` (a `should` rule was violated),
    /// `fail` (a `must` rule was violated) or `error` (a hook failed).
    ///
    /// `--format junit` prints XML for CI systems, and `--format json` prints
    /// `{"checks": [{"id", "level", "result", "message", "curl"}]}`.
    #[arg(long, value_name = "FORMAT", default_value = "text")]
    format: Format,
}

fn parse_header(text: &str) -> Result<(String, String), &'static str> {
    let (name, value) = text.split_once(':').ok_or(
        "expected a header name, a colon and a value, such as `Authorization: Bearer 123`",
    )?;
    Ok((name.trim().to_owned(), value.trim().to_owned()))
}

pub(super) fn run(flags: Flags) -> CommandResult {
    let Flags { url, fixture, rule, mut header, token, operation_limit, timeout, format } = flags;
    if let Some(token) = checked(token.read())?
        && !header.iter().any(|(name, _)| name.eq_ignore_ascii_case("authorization"))
    {
        header.push(("Authorization".to_owned(), format!("Bearer {}", token.expose())));
    }
    let interrupted = stop_on_signal()?;
    let run = Run {
        url,
        headers: header,
        fixture,
        timeout: *timeout,
        operation_limit: *operation_limit,
        format,
        interrupted,
    };
    match check_rules(&run, &rule) {
        Ok(code) => Ok(code.into()),
        Err(message) => {
            eprintln!("error: {message}");
            Ok(ExitCode::from(2))
        }
    }
}

/// The first signal ends the checks, and the second one ends the process.
fn stop_on_signal() -> Result<Arc<AtomicBool>, Failure> {
    let stopped = Arc::new(AtomicBool::new(false));
    let flag = stopped.clone();
    let runtime = runtime()?;
    let guard = runtime.enter();
    let mut signals = Signals::listen()?;
    drop(guard);
    std::thread::spawn(move || {
        runtime.block_on(async {
            while signals.next().await != Signal::Stop {}
            flag.store(true, Ordering::Relaxed);
            eprintln!("stopping after removing the resources created by this run");
            while signals.next().await != Signal::Stop {}
            std::process::exit(2);
        });
    });
    Ok(stopped)
}
