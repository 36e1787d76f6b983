//! Commands for running stacks.

use std::time::SystemTime;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use counterpart_clients::console::Failure;
use itertools::Itertools;
use plugin::method::{LOGS, OUTPUTS, REDACTED_OUTPUTS, REFRESH_CREDENTIALS, STATUS};
use plugin::types::value::Kind;
use plugin::types::{
    Health, LogsRequest, OutputsRequest, RefreshCredentialsRequest, Value, output, redacted_output,
};
use prost_types::Timestamp;
use serde_json::{Value as Json, json};

use crate::arguments::{Credentials, Logs, Outputs, Status, UNLIMITED};
use crate::event::{label, time};
use crate::host::Project;
use crate::interrupt::Reason;
use crate::report::Report;
use crate::secrets::Secrets;
use crate::session::Session;
use crate::stack::status_request;

fn health(health: Health) -> String {
    if health == Health::Unspecified {
        "unknown".to_owned()
    } else {
        label(health.as_str_name(), "HEALTH_")
    }
}

pub(super) async fn status(project: &Project, arguments: &Status) -> Result<(), Failure> {
    let record = project.existing(&arguments.stack.environment).await?;
    let name = project.stack_name(&arguments.stack.environment);
    if record.facts.is_destroyed {
        project
            .host
            .reporter
            .note(&format!("note: `{name}` was destroyed; run `apply` to recreate it"));
    }
    let work = async |session: &Session<'_>| {
        let plan = project.renew(session, &record).await?.plan;
        let request = status_request(&plan);
        let client = session.client_for(&[], arguments.timeout.or(session.read_timeout()));
        let status = session.read(|| client.status(request.clone())).await?;
        let has_doubts = record.require_settled().is_err()
            || status.checks.iter().any(|check| check.health() == Health::Unspecified);
        let found = if status.overall() == Health::Healthy && has_doubts {
            Health::Unspecified
        } else {
            status.overall()
        };
        let overall = health(found);
        let summary = if found == Health::Unspecified {
            format!("the health of `{name}` is unknown")
        } else {
            format!("`{name}` is {overall}")
        };
        let checks = status
            .checks
            .iter()
            .map(|check| json!([check.service, check.layer, health(check.health()), check.detail]));
        let locks = status
            .lock
            .iter()
            .map(|lock| json!([lock.owner, time(lock.acquired_at.as_ref()), lock.reason]));
        let report = Report::new(&summary)
            .value("health", overall)
            .value("observed_at", time(status.observed_at.as_ref()));
        let report = report.table("checks", &["service", "layer", "health", "detail"], checks);
        session.reporter.done(&report.table("locks", &["locked_by", "since", "reason"], locks))?;
        record.require_settled()?;
        let fails = found == Health::Unspecified || arguments.check && found != Health::Healthy;
        if fails { Err(Failure::work(summary)) } else { Ok(()) }
    };
    project.with_provider_of(&record.plan, &STATUS, work).await
}

pub(super) async fn logs(project: &Project, arguments: Logs) -> Result<(), Failure> {
    let record = project.existing(&arguments.stack.environment).await?;
    let since = SystemTime::now().checked_sub(*arguments.since).unwrap_or(SystemTime::UNIX_EPOCH);
    let work = async |session: &Session<'_>| {
        let plan = project.renew(session, &record).await?.plan;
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
        let client = if arguments.follow {
            session.provider.with_timeout(UNLIMITED)
        } else {
            (*session.provider).clone()
        };
        let done = match session.follow(client.logs(request)).await {
            Ok(done) => done,
            Err(_) if session.interrupt.reason() == Some(Reason::ReaderGone) => return Ok(()),
            // A followed log ends when the user stops it.
            Err(_) if arguments.follow && session.interrupt.reason().is_some() => return Ok(()),
            Err(failure) => return Err(session.reporter.failed(&failure)),
        };
        if done.truncated {
            session
                .reporter
                .note("more entries are available; use `--limit` or `--since` to see them");
        }
        session.reporter.done(
            &Report::default().value("returned", done.returned).value("truncated", done.truncated),
        )?;
        if done.failures.is_empty() {
            return Ok(());
        }
        let mut failures =
            done.failures.iter().map(|it| format!("failed to read `{}`: {}", it.source, it.reason));
        Err(Failure::work(format!("the log is incomplete\n{}", failures.join("\n"))))
    };
    project.with_provider_of(&record.plan, &LOGS, work).await
}

pub(super) async fn outputs(project: &Project, arguments: Outputs) -> Result<(), Failure> {
    let stack = project.stack_name(&arguments.stack.environment);
    let record = project.existing(&arguments.stack.environment).await?;
    let work = async |session: &Session<'_>| {
        let plan = project.renew(session, &record).await?.plan;
        let request = OutputsRequest {
            envelope: plan.envelope.clone(),
            plan: Some(plan),
            keys: arguments.names,
        };
        let mut rows: Vec<Json> = if arguments.show_secrets {
            let response = session.read(|| session.provider.outputs(request.clone())).await?;
            response
                .outputs
                .into_iter()
                .map(|(name, output)| output_row(&name, output.value))
                .collect()
        } else {
            let response =
                session.read(|| session.provider.redacted_outputs(request.clone())).await?;
            let secrets = project.target_of(session, &stack).map_or_default(|target| {
                target.secrets_in_outputs(project.folder(), &session.schema)
            });
            let mut rows = Vec::new();
            for (name, output) in response.outputs {
                let (value, is_secret) = redact(&name, output.value, &secrets);
                if is_secret && !value.is_null() && !request.keys.is_empty() {
                    return Err(Failure::usage(format!(
                        "the output `{name}` would be redacted; pass `--show-secrets` to print it"
                    )));
                }
                rows.push(json!([name, value, is_secret]));
            }
            rows
        };
        rows.sort_by_key(|row| row[0].to_string());
        session.reporter.done(&Report::default().table(
            "outputs",
            &["name", "value", "secret"],
            rows,
        ))?;
        record.require_settled()
    };
    let needed = if arguments.show_secrets { &OUTPUTS } else { &REDACTED_OUTPUTS };
    project.with_provider_of(&record.plan, needed, work).await
}

fn output_row(name: &str, value: Option<output::Value>) -> Json {
    let (value, is_secret) = match value {
        Some(output::Value::Plain(value)) => (Some(value), false),
        Some(output::Value::Secret(secret)) => (secret.value, true),
        None => (None, false),
    };
    json!([name, value.map_or(Json::Null, to_json), is_secret])
}

/// Returns the value to print, and whether it has a secret.
fn redact(name: &str, value: Option<redacted_output::Value>, secrets: &Secrets) -> (Json, bool) {
    match value {
        Some(redacted_output::Value::Plain(value)) => {
            let plain = to_json(value);
            let mut shown = plain.clone();
            secrets.redact_output(name, &mut shown);
            let is_secret = shown != plain;
            (shown, is_secret)
        }
        Some(redacted_output::Value::Redacted(secret)) => {
            (json!(secret.present.then_some("[redacted]")), true)
        }
        None => (Json::Null, false),
    }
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
        Some(Kind::Map(map)) => {
            map.entries.into_iter().map(|(name, value)| (name, to_json(value))).collect()
        }
    }
}

pub(super) async fn credentials(project: &Project, arguments: Credentials) -> Result<(), Failure> {
    let record = project.existing(&arguments.stack.environment).await?;
    let work = async |session: &Session<'_>| {
        let plan = project.renew(session, &record).await?.plan;
        let request = RefreshCredentialsRequest {
            envelope: plan.envelope.clone(),
            plan: Some(plan),
            audiences: arguments.audiences,
        };
        let response =
            session.read(|| session.provider.refresh_credentials(request.clone())).await?;
        let rows: Vec<Json> = response
            .credentials
            .iter()
            .map(|credential| {
                let secret = credential.secret.as_ref().filter(|_| arguments.show_secrets);
                let secret = secret
                    .map_or("[redacted]".into(), |secret| String::from_utf8_lossy(&secret.value));
                json!([
                    credential.audience,
                    credential.kind,
                    time(credential.expires_at.as_ref()),
                    secret
                ])
            })
            .collect();
        session.reporter.done(&Report::default().table(
            "credentials",
            &["audience", "kind", "expires_at", "secret"],
            rows,
        ))
    };
    project.with_provider_of(&record.plan, &REFRESH_CREDENTIALS, work).await
}
