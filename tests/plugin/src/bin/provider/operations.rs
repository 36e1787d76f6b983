//! All operations of the contract.

use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::value::Kind;
use counterpart_plugin_sdk::types::{self, Health, Tier, output, redacted_output};
use counterpart_plugin_sdk::{
    Call, Profile, Provider, Receiver, Secret, State, Timestamp, events, operations, settings,
    version,
};
use serde::Deserialize;

use crate::behavior::{KEY, Site, log, obey, save, step, variable};

pub(crate) struct Example;

const SCHEMA: &str = r#"{
    "type": "object",
    "properties": {"password": {"type": "string", "writeOnly": true}, "size": {"type": "integer", "maximum": 9}},
    "additionalProperties": false
}"#;

const PROFILE: Profile = Profile {
    id: "example",
    version: "1.2.3",
    runtimes: &[("container", Tier::Certified)],
    settings_schema: SCHEMA,
    outputs: &[],
    capabilities: &[],
    unsupported: &[],
};

#[derive(Deserialize)]
struct Settings {
    #[serde(default)]
    password: String,
    size: Option<u32>,
}

/// Sends the events of an operation, and returns the state in its plan.
macro_rules! run {
    ($call:ident, $request:ident, $events:ident, $action:ident, $error:ident) => {{
        let site: Site = PROFILE.open($request.envelope.as_ref(), $request.plan.as_ref())?;
        $events.started(PROFILE.started($request.context.as_ref())).await?;
        $events.log(log(&site.password)).await?;
        $events.progress(step(1, Action::$action, &site.password)).await?;
        save(&$call, &site, 100).await?;
        obey::<operations::$error>(&$call, &site.password).await?;
        if $call.is_cancelled() {
            save(&$call, &site, 200).await?;
        }
        $events.progress(step(2, Action::$action, &site.password)).await?;
        site
    }};
}

/// Reads the state in a plan for an operation without events.
macro_rules! open {
    ($call:ident, $request:ident, $error:ident) => {{
        let site: Site = PROFILE.open($request.envelope.as_ref(), $request.plan.as_ref())?;
        obey::<operations::$error>(&$call, &site.password).await?;
        site
    }};
}

fn changed(site: Site, exists: bool) -> types::StackResult {
    let counts = match (site.exists, exists) {
        (false, true) => types::ChangeCounts { create: 2, ..types::ChangeCounts::default() },
        (true, false) => types::ChangeCounts { delete: 2, ..types::ChangeCounts::default() },
        _ => types::ChangeCounts { same: 2, ..types::ChangeCounts::default() },
    };
    let site = Site { revision: site.revision + 1, exists, ..site };
    types::StackResult { counts: Some(counts), state: site.store().ok(), warnings: Vec::new() }
}

fn text(text: &str) -> types::Value {
    types::Value { kind: Some(Kind::Text(text.to_owned())) }
}

fn backup(id: &str) -> types::BackupItem {
    let data_class = types::DataClass::Database.into();
    types::BackupItem { id: id.to_owned(), data_class, bytes: 7, ..types::BackupItem::default() }
}

impl Provider for Example {
    type Implements = version::V1_0_0;

    async fn describe(
        &self,
        _: Call,
        request: types::DescribeRequest,
    ) -> Result<types::DescribeResponse, operations::DescribeError> {
        let mut description = PROFILE.describe::<Site>(&request)?;
        if variable("EXAMPLE_TIER") == "experimental" {
            description
                .runtimes
                .iter_mut()
                .for_each(|runtime| runtime.tier = Tier::Experimental.into());
        }
        description.capabilities.extend(std::env::var("EXAMPLE_CAPABILITY"));
        if let Ok(format) = variable("EXAMPLE_FORMAT").parse() {
            description.state = Some(types::StateSupport { writes: format, reads_from: format });
        }
        Ok(description)
    }

    async fn validate_config(
        &self,
        call: Call,
        request: types::ValidateConfigRequest,
    ) -> Result<types::ValidateConfigResponse, operations::ValidateConfigError> {
        let problems = match settings::read::<Settings>(request.target.as_ref()) {
            Err(problem) => vec![problem],
            Ok(Settings { password, size }) => {
                obey::<operations::ValidateConfigError>(&call, &password).await?;
                let is_small = size.is_some_and(|size| size < 2);
                let small = settings::warning(
                    "/size",
                    "size",
                    &format!("{password} protects a small site"),
                );
                is_small.then_some(small).into_iter().collect()
            }
        };
        Ok(types::ValidateConfigResponse { problems })
    }

    async fn plan(
        &self,
        call: Call,
        request: types::PlanRequest,
    ) -> Result<types::PlanResponse, operations::PlanError> {
        let Settings { password, .. } = settings::read(request.target.as_ref())
            .map_err(|error| settings::invalid(vec![error]))?;
        let key = Some(Secret::new(KEY));
        obey::<operations::PlanError>(&call, &password).await?;
        let present = request
            .prior_state
            .as_ref()
            .map(|state| Site::load(Some(state)))
            .transpose()?
            .unwrap_or_default();
        let padding = "x".repeat(variable("EXAMPLE_PADDING").parse().unwrap_or_default());
        let site = Site { password, key, padding, ..present };
        let cost = types::CostInput {
            sku: "container".to_owned(),
            unit: "hour".to_owned(),
            quantity: 730.5,
            region: "moon-1".to_owned(),
            resource: "web".to_owned(),
        };
        let plan = PROFILE.plan(request, &site)?;
        Ok(types::PlanResponse { plan: Some(plan), cost_inputs: vec![cost], warnings: Vec::new() })
    }

    async fn preview(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::PreviewEventSender,
    ) -> Result<types::ChangeReport, operations::PreviewError> {
        let site = run!(call, request, events, Read, PreviewError);
        let change = types::ResourceChange {
            resource: "web".to_owned(),
            r#type: "site".to_owned(),
            action: Action::Create.into(),
            changed_paths: vec!["size".to_owned()],
        };
        let counts = changed(site, true).counts;
        Ok(types::ChangeReport { counts, changes: vec![change], truncated: false })
    }

    async fn apply(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::ApplyEventSender,
    ) -> Result<types::StackResult, operations::ApplyError> {
        let mut result = changed(run!(call, request, events, Create, ApplyError), true);
        let deleted = variable("EXAMPLE_SURPRISE_DELETIONS").parse().unwrap_or_default();
        result.counts.get_or_insert_default().delete = deleted;
        Ok(result)
    }

    async fn destroy(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::DestroyEventSender,
    ) -> Result<types::StackResult, operations::DestroyError> {
        Ok(changed(run!(call, request, events, Delete, DestroyError), false))
    }

    async fn refresh(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::RefreshEventSender,
    ) -> Result<types::StackResult, operations::RefreshError> {
        let site = run!(call, request, events, Read, RefreshError);
        let exists = site.exists;
        Ok(changed(site, exists))
    }

    async fn outputs(
        &self,
        call: Call,
        request: types::OutputsRequest,
    ) -> Result<types::OutputsResponse, operations::OutputsError> {
        let site = open!(call, request, OutputsError);
        let secret = types::SecretOutput { value: site.key.map(|key| text(key.reveal())) };
        let outputs = [
            ("url", output::Value::Plain(text("https://moon.example"))),
            ("key", output::Value::Secret(secret)),
        ];
        let outputs =
            outputs.map(|(name, value)| (name.to_owned(), types::Output { value: Some(value) }));
        Ok(types::OutputsResponse { outputs: outputs.into() })
    }

    async fn redacted_outputs(
        &self,
        call: Call,
        request: types::OutputsRequest,
    ) -> Result<types::RedactedOutputsResponse, operations::RedactedOutputsError> {
        let site = open!(call, request, RedactedOutputsError);
        let secret = types::Redacted { present: site.key.is_some() };
        let outputs = [
            ("url", redacted_output::Value::Plain(text("https://moon.example"))),
            ("key", redacted_output::Value::Redacted(secret)),
        ];
        let outputs = outputs
            .map(|(name, value)| (name.to_owned(), types::RedactedOutput { value: Some(value) }));
        Ok(types::RedactedOutputsResponse { outputs: outputs.into() })
    }

    async fn status(
        &self,
        call: Call,
        request: types::StatusRequest,
    ) -> Result<types::StatusResponse, operations::StatusError> {
        let site = open!(call, request, StatusError);
        let health = if site.exists { Health::Healthy } else { Health::Unavailable };
        let check = types::Check {
            id: "web".to_owned(),
            layer: "application".to_owned(),
            service: "web".to_owned(),
            health: health.into(),
            detail: format!("revision {} with {}", site.revision, site.password),
        };
        let status = types::StatusResponse {
            overall: health.into(),
            checks: vec![check],
            ..types::StatusResponse::default()
        };
        Ok(status)
    }

    async fn logs(
        &self,
        call: Call,
        request: types::LogsRequest,
        events: events::LogsEventSender,
    ) -> Result<types::LogsDone, operations::LogsError> {
        let site: Site = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        events.started(types::Started::default()).await?;
        obey::<operations::LogsError>(&call, &site.password).await?;
        let mut returned = 0;
        while returned < request.limit || request.follow {
            returned += 1;
            let message = format!("GET /{returned}?key={}", site.password);
            let at = Some(Timestamp { seconds: i64::from(returned), nanos: 0 });
            let entry = types::WorkloadLog {
                at,
                workload: "web".to_owned(),
                message,
                ..types::WorkloadLog::default()
            };
            events.entry(entry).await?;
        }
        let source = std::env::var("EXAMPLE_UNREADABLE_LOG");
        let failure =
            source.map(|source| types::SourceFailure { source, reason: "gone".to_owned() });
        Ok(types::LogsDone { returned, failures: Vec::from_iter(failure), truncated: true })
    }

    /// Writes the command and its input to both outputs. The length of the command is the exit
    /// code.
    async fn exec(
        &self,
        call: Call,
        mut messages: Receiver<types::ExecInput>,
        events: events::ExecEventSender,
    ) -> Result<types::ExecDone, operations::ExecError> {
        let mut exit_code = 0;
        while let Some(message) = messages.message().await? {
            match message.input {
                Some(Input::Start(start)) => {
                    let _: Site = PROFILE.open(start.envelope.as_ref(), start.plan.as_ref())?;
                    obey::<operations::ExecError>(&call, "").await?;
                    exit_code = i32::try_from(start.command.len()).unwrap_or_default() - 1;
                    events.started(types::Started::default()).await?;
                    events.stderr(start.command.join(" ").into_bytes()).await?;
                }
                Some(Input::Stdin(bytes)) => events.stdout(bytes).await?,
                _ => break,
            }
        }
        Ok(types::ExecDone { exit_code, signal: None })
    }

    async fn backup(
        &self,
        call: Call,
        request: types::BackupRequest,
        events: events::BackupEventSender,
    ) -> Result<types::BackupResult, operations::BackupError> {
        let site = run!(call, request, events, Read, BackupError);
        Ok(types::BackupResult { items: vec![backup(&format!("backup-{}", site.revision))] })
    }

    async fn restore(
        &self,
        call: Call,
        request: types::RestoreRequest,
        events: events::RestoreEventSender,
    ) -> Result<types::RestoreResult, operations::RestoreError> {
        run!(call, request, events, Update, RestoreError);
        let restored = request.backup_ids.iter().map(|id| backup(id)).collect();
        Ok(types::RestoreResult { restored, state: None })
    }

    async fn teardown(
        &self,
        call: Call,
        request: types::TeardownRequest,
        events: events::TeardownEventSender,
    ) -> Result<types::TeardownResult, operations::TeardownError> {
        events.started(PROFILE.started(request.context.as_ref())).await?;
        obey::<operations::TeardownError>(&call, "").await?;
        let id = format!("disk-of-{}", request.marker);
        let disk = types::OwnedResource {
            id,
            r#type: "disk".to_owned(),
            location: request.region,
            protected: false,
        };
        let (deleted, left) =
            if request.dry_run { (vec![], vec![disk]) } else { (vec![disk], vec![]) };
        Ok(types::TeardownResult { deleted, left })
    }

    async fn refresh_credentials(
        &self,
        call: Call,
        request: types::RefreshCredentialsRequest,
    ) -> Result<types::RefreshCredentialsResponse, operations::RefreshCredentialsError> {
        let site = open!(call, request, RefreshCredentialsError);
        let credentials = request.audiences.into_iter().map(|audience| types::Credential {
            audience,
            kind: "bearer".to_owned(),
            secret: site.key.as_ref().map(|key| types::Secret { value: key.reveal().into() }),
            expires_at: None,
        });
        Ok(types::RefreshCredentialsResponse { credentials: credentials.collect() })
    }
}
