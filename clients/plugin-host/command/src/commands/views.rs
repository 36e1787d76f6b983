//! Commands for running stacks.

use std::io::Read;
use std::time::{Duration, SystemTime};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_console::Failure;
use plugin::method::{EXEC, LOGS, OUTPUTS, REDACTED_OUTPUTS, REFRESH_CREDENTIALS, STATUS};
use plugin::types::exec_input::Input;
use plugin::types::value::Kind;
use plugin::types::{
    ExecInput, ExecStart, Health, LogsRequest, OutputsRequest, RefreshCredentialsRequest, StatusRequest, Value, output,
    redacted_output,
};
use prost_types::Timestamp;
use serde_json::{Value as Json, json};
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use uuid::Uuid;

use crate::arguments::{Credentials, Exec, Logs, Outputs, Stack};
use crate::event::{label, time};
use crate::host::Project;
use crate::interrupt::Reason;
use crate::report::Report;
use crate::session::Session;
use crate::stack::call_context;

/// Followed logs end when the user stops them.
const UNLIMITED: Duration = Duration::from_hours(24 * 365);

fn health(health: Health) -> String {
    label(health.as_str_name(), "HEALTH_")
}

pub(super) async fn status(project: &Project, stack: &Stack) -> Result<(), Failure> {
    let plan = project.applied(&stack.environment).await?;
    let provider = plan.provider_id.clone();
    let request = StatusRequest { envelope: plan.envelope.clone(), plan: Some(plan) };
    let work = async |session: &Session<'_>| {
        let status = session.read(|| session.provider.status(request.clone())).await?;
        let overall = health(status.overall());
        let summary = format!("`{}` is {overall}", project.stack_name(&stack.environment));
        let checks = status.checks.iter().map(|check| {
            vec![json!(check.service), json!(check.layer), json!(health(check.health())), json!(check.detail)]
        });
        let locks = status
            .lock
            .iter()
            .map(|lock| vec![json!(lock.owner), json!(time(lock.acquired_at.as_ref())), json!(lock.reason)]);
        let report =
            Report::new(summary).value("health", overall).value("observed_at", time(status.observed_at.as_ref()));
        let report = report.table("checks", &["service", "layer", "health", "detail"], checks);
        session.reporter.done(&report.table("locks", &["locked_by", "since", "reason"], locks))
    };
    project.with_provider(&provider, &[&STATUS], work).await
}

pub(super) async fn logs(project: &Project, arguments: Logs) -> Result<(), Failure> {
    let plan = project.applied(&arguments.stack.environment).await?;
    let provider = plan.provider_id.clone();
    let since = SystemTime::now().checked_sub(*arguments.since).unwrap_or(SystemTime::UNIX_EPOCH);
    let request = LogsRequest {
        envelope: plan.envelope.clone(),
        plan: Some(plan),
        workload: arguments.workload.unwrap_or_default(),
        since: Some(Timestamp::from(since)),
        until: None,
        filter: arguments.filter,
        limit: arguments.limit,
        follow: arguments.follow,
    };
    let work = async |session: &Session<'_>| {
        let client =
            if arguments.follow { session.provider.with_timeout(UNLIMITED) } else { (*session.provider).clone() };
        let done = match session.follow(client.logs(request)).await {
            Ok(done) => done,
            Err(_) if session.interrupt.reason() == Some(Reason::ReaderGone) => return Ok(()),
            Err(failure) => return Err(session.reporter.failed(&failure)),
        };
        for failure in &done.failures {
            session.reporter.note(&format!("warning: `{}` could not be read: {}", failure.source, failure.reason));
        }
        if done.truncated {
            session.reporter.note("there are more entries; `--limit` and `--since` select them");
        }
        session.reporter.done(&Report::default().value("returned", done.returned).value("truncated", done.truncated))
    };
    project.with_provider(&provider, &[&LOGS], work).await
}

pub(super) async fn exec(project: &Project, arguments: Exec) -> Result<(), Failure> {
    let plan = project.applied(&arguments.stack.environment).await?;
    let provider = plan.provider_id.clone();
    let start = ExecStart {
        context: Some(call_context(Uuid::now_v7())),
        envelope: plan.envelope.clone(),
        plan: Some(plan),
        workload: arguments.workload,
        container: arguments.container,
        command: arguments.command,
        tty: false,
        size: None,
        wait_for_ready: false,
    };
    let work = async |session: &Session<'_>| {
        let (input, messages) = mpsc::channel(4);
        input.send(ExecInput { input: Some(Input::Start(start)) }).await?;
        // Not a task: the program would wait for a read that never ends.
        std::thread::spawn(move || forward_input(&input));
        let client = session.provider.with_timeout(*arguments.timeout);
        let done = session.follow(client.exec(ReceiverStream::new(messages))).await;
        let done = done.map_err(|failure| session.reporter.failed(&failure))?;
        session.reporter.done(&Report::default().value("exit_code", done.exit_code).value("signal", done.signal))?;
        match (done.signal, done.exit_code) {
            (Some(signal), _) => Err(Failure::work(format!("the command was ended by signal {signal}"))),
            (None, 0) => Ok(()),
            (None, code) => Err(Failure::work(format!("the command ended with exit code {code}"))),
        }
    };
    project.with_provider(&provider, &[&EXEC], work).await
}

/// Sends standard input to the command until one of them ends.
fn forward_input(input: &mpsc::Sender<ExecInput>) {
    let mut buffer = vec![0; 32 << 10];
    loop {
        let message = match std::io::stdin().read(&mut buffer) {
            Ok(0) | Err(_) => Input::StdinClosed(true),
            Ok(size) => Input::Stdin(buffer[..size].to_vec()),
        };
        let is_last = matches!(message, Input::StdinClosed(_));
        if input.blocking_send(ExecInput { input: Some(message) }).is_err() || is_last {
            return;
        }
    }
}

pub(super) async fn outputs(project: &Project, arguments: Outputs) -> Result<(), Failure> {
    let plan = project.applied(&arguments.stack.environment).await?;
    let provider = plan.provider_id.clone();
    let request = OutputsRequest { envelope: plan.envelope.clone(), plan: Some(plan), keys: arguments.names };
    let work = async |session: &Session<'_>| {
        let mut rows: Vec<Vec<Json>> = if arguments.show_secrets {
            let response = session.read(|| session.provider.outputs(request.clone())).await?;
            session.reporter.reveal_secrets();
            response.outputs.into_iter().map(|(name, output)| output_row(&name, output.value)).collect()
        } else {
            let response = session.read(|| session.provider.redacted_outputs(request.clone())).await?;
            response.outputs.into_iter().map(|(name, output)| redacted_row(&name, output.value)).collect()
        };
        rows.sort_by_key(|row| row.first().map(ToString::to_string));
        session.reporter.done(&Report::default().table("outputs", &["name", "value", "secret"], rows))
    };
    let needed = if arguments.show_secrets { &OUTPUTS } else { &REDACTED_OUTPUTS };
    project.with_provider(&provider, &[needed], work).await
}

fn output_row(name: &str, value: Option<output::Value>) -> Vec<Json> {
    let (value, is_secret) = match value {
        Some(output::Value::Plain(value)) => (Some(value), false),
        Some(output::Value::Secret(secret)) => (secret.value, true),
        None => (None, false),
    };
    vec![json!(name), value.map_or(Json::Null, to_json), json!(is_secret)]
}

fn redacted_row(name: &str, value: Option<redacted_output::Value>) -> Vec<Json> {
    let (value, is_secret) = match value {
        Some(redacted_output::Value::Plain(value)) => (to_json(value), false),
        Some(redacted_output::Value::Redacted(secret)) => (json!(secret.present.then_some("[redacted]")), true),
        None => (Json::Null, false),
    };
    vec![json!(name), value, json!(is_secret)]
}

fn to_json(value: Value) -> Json {
    match value.kind {
        None => Json::Null,
        Some(Kind::Text(text)) => json!(text),
        Some(Kind::Integer(integer)) => json!(integer),
        Some(Kind::Number(number)) => json!(number),
        Some(Kind::Flag(flag)) => json!(flag),
        Some(Kind::Blob(bytes)) => json!(STANDARD.encode(bytes)),
        Some(Kind::List(list)) => list.items.into_iter().map(to_json).collect(),
        Some(Kind::Map(map)) => map.entries.into_iter().map(|(name, value)| (name, to_json(value))).collect(),
    }
}

pub(super) async fn credentials(project: &Project, arguments: Credentials) -> Result<(), Failure> {
    let plan = project.applied(&arguments.stack.environment).await?;
    let provider = plan.provider_id.clone();
    let request =
        RefreshCredentialsRequest { envelope: plan.envelope.clone(), plan: Some(plan), audiences: arguments.audiences };
    let work = async |session: &Session<'_>| {
        let response = session.read(|| session.provider.refresh_credentials(request.clone())).await?;
        let rows: Vec<Vec<Json>> = response
            .credentials
            .iter()
            .map(|credential| {
                let secret = credential.secret.as_ref().filter(|_| arguments.show_secrets);
                let secret = secret.map_or("[redacted]".into(), |secret| String::from_utf8_lossy(&secret.value));
                vec![
                    json!(credential.audience),
                    json!(credential.kind),
                    json!(time(credential.expires_at.as_ref())),
                    json!(secret),
                ]
            })
            .collect();
        if arguments.show_secrets {
            session.reporter.reveal_secrets();
        }
        session.reporter.done(&Report::default().table(
            "credentials",
            &["audience", "kind", "expires_at", "secret"],
            rows,
        ))
    };
    project.with_provider(&provider, &[&REFRESH_CREDENTIALS], work).await
}
