//! The operations of the contract.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use counterpart_plugin_sdk::problem::{Invalid, NotFound, Upstream};
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{self, Health, Tier};
use counterpart_plugin_sdk::{
    Call, Outcome, Profile, Provider, Receiver, State, events, method, operations, output,
    settings, version,
};
use serde::Deserialize;

use crate::volumes::{
    Stack, Step, begin, copy_all, delete, files, folder, halfway, sign_in, variable, write,
};

pub(crate) struct Cloud;

const PROFILE: Profile = Profile {
    id: "cloud",
    version: "1.0.0",
    runtimes: &[("files", Tier::Certified)],
    settings_schema: r#"{"type": "object", "properties": {"volumes": {"type": "object"}, "token": {}}, "additionalProperties": false}"#,
    outputs: &[],
    capabilities: &[],
    unsupported: &[&method::LOGS, &method::OUTPUTS, &method::REFRESH_CREDENTIALS],
};

/// For `Teardown`, which has no settings.
static VALIDATED_TOKEN: OnceLock<String> = OnceLock::new();

#[derive(Default, Deserialize)]
#[serde(default)]
struct Settings {
    volumes: BTreeMap<String, String>,
    token: String,
}

/// Sends the first event, and returns the stack in the plan.
macro_rules! start {
    ($request:ident, $events:ident) => {{
        let stack: Stack = PROFILE.open($request.envelope.as_ref(), $request.plan.as_ref())?;
        $events.started(PROFILE.started($request.context.as_ref())).await?;
        sign_in(&stack.token)?;
        stack
    }};
}

fn note_ownership(request: &types::StackRequest) -> Result<(), Upstream> {
    let Some(types::PreviewOwnership { owner, generation, change_reference }) = &request.ownership
    else {
        return Ok(());
    };
    let text = format!("{owner} {generation} {change_reference}");
    write(&Path::new(&variable("CLOUD_ROOT")).join("ownership"), text.as_bytes())
}

fn counts(steps: &[Step]) -> types::ChangeCounts {
    let count = |action| steps.iter().map(|step| u32::from(step.action == action)).sum();
    let [create, delete, replace, same] =
        [Action::Create, Action::Delete, Action::Replace, Action::Same].map(count);
    types::ChangeCounts { create, update: 0, delete, replace, same }
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

fn backup(id: String) -> types::BackupItem {
    types::BackupItem {
        id,
        data_class: types::DataClass::Database.into(),
        ..types::BackupItem::default()
    }
}

fn unsupported() -> Invalid {
    Invalid::new(Outcome::NothingChanged, "not supported")
}

impl Provider for Cloud {
    type Implements = version::V1_0_0;

    async fn describe(
        &self,
        _: Call,
        request: types::DescribeRequest,
    ) -> Result<types::DescribeResponse, operations::DescribeError> {
        let mut description = PROFILE.describe::<Stack>(&request)?;
        description.operations.retain(|operation| {
            operation.name != "preview" || variable("CLOUD_NO_PREVIEW").is_empty()
        });
        Ok(description)
    }

    async fn validate_config(
        &self,
        _: Call,
        request: types::ValidateConfigRequest,
    ) -> Result<types::ValidateConfigResponse, operations::ValidateConfigError> {
        let _ = VALIDATED_TOKEN
            .set(settings::read::<Settings>(request.target.as_ref()).unwrap_or_default().token);
        Ok(types::ValidateConfigResponse::default())
    }

    async fn plan(
        &self,
        _: Call,
        request: types::PlanRequest,
    ) -> Result<types::PlanResponse, operations::PlanError> {
        begin("plan")?;
        let Settings { volumes, token } = settings::read(request.target.as_ref())
            .map_err(|error| settings::invalid(vec![error]))?;
        let types::Envelope { stack: name, region, expires_at, .. } =
            request.envelope.clone().unwrap_or_default();
        // Tests use only times in the past.
        if expires_at.is_some() && !request.allow_expired_preview {
            return Err(Invalid::new(
                Outcome::NothingChanged,
                "the preview environment has expired",
            )
            .into());
        }
        let prior =
            request.prior_state.as_ref().map(|state| Stack::load(Some(state))).transpose()?;
        let serial = prior.as_ref().map_or(0, |prior| prior.serial);
        let leaves = prior.map(|prior| prior.region).filter(|old| *old != region);
        let plan =
            PROFILE.plan(request, &Stack { name, region, leaves, volumes, serial, token })?;
        Ok(types::PlanResponse { plan: Some(plan), ..types::PlanResponse::default() })
    }

    async fn preview(
        &self,
        _: Call,
        request: types::StackRequest,
        events: events::PreviewEventSender,
    ) -> Result<types::ChangeReport, operations::PreviewError> {
        let steps = start!(request, events).steps();
        begin("preview")?;
        note_ownership(&request)?;
        let change = |step: &Step| types::ResourceChange {
            resource: name(&step.file),
            r#type: "volume".to_owned(),
            action: step.action.into(),
            changed_paths: Vec::new(),
        };
        let truncated = !variable("CLOUD_TRUNCATED").is_empty();
        Ok(types::ChangeReport {
            counts: (!truncated).then(|| counts(&steps)),
            changes: steps.iter().map(change).collect(),
            truncated,
        })
    }

    async fn apply(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::ApplyEventSender,
    ) -> Result<types::StackResult, operations::ApplyError> {
        let mut stack = start!(request, events);
        begin("apply")?;
        note_ownership(&request)?;
        let steps = stack.steps();
        for step in steps.iter().filter(|step| step.action == Action::Create) {
            write(&step.file, b"")?;
        }
        stack.serial += 1;
        counterpart_plugin_sdk::checkpoint(&call, &stack).await?;
        halfway(&call).await?;
        let old =
            steps.iter().filter(|step| matches!(step.action, Action::Delete | Action::Replace));
        delete(&old.map(|step| step.file.clone()).collect::<Vec<_>>())?;
        let state = Stack { leaves: None, serial: stack.serial + 1, ..stack }.store()?;
        Ok(types::StackResult {
            counts: Some(counts(&steps)),
            state: Some(state),
            warnings: Vec::new(),
        })
    }

    async fn destroy(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::DestroyEventSender,
    ) -> Result<types::StackResult, operations::DestroyError> {
        let volumes = files(&start!(request, events).volume_folder());
        begin("destroy")?;
        let (first, second) = volumes.split_at(volumes.len() / 2);
        delete(first)?;
        halfway(&call).await?;
        delete(second)?;
        let counts = types::ChangeCounts {
            delete: volumes.len().try_into().unwrap_or_default(),
            ..types::ChangeCounts::default()
        };
        Ok(types::StackResult { counts: Some(counts), ..types::StackResult::default() })
    }

    /// Forgets the volumes that it does not find.
    async fn refresh(
        &self,
        call: Call,
        request: types::StackRequest,
        events: events::RefreshEventSender,
    ) -> Result<types::StackResult, operations::RefreshError> {
        let mut stack = start!(request, events);
        begin("refresh")?;
        note_ownership(&request)?;
        let types::ChangeCounts { create: delete, same, .. } = counts(&stack.steps());
        if delete > 0 {
            let folder = stack.volume_folder();
            stack.volumes.retain(|name, kind| folder.join(format!("{name}.{kind}")).exists());
            stack.serial += 1;
            counterpart_plugin_sdk::checkpoint(&call, &stack).await?;
        }
        let counts = types::ChangeCounts { delete, same, ..types::ChangeCounts::default() };
        Ok(types::StackResult { counts: Some(counts), ..types::StackResult::default() })
    }

    async fn status(
        &self,
        _: Call,
        request: types::StatusRequest,
    ) -> Result<types::StatusResponse, operations::StatusError> {
        let stack: Stack = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let health = match (variable("CLOUD_HEALTH").as_str(), sign_in(&stack.token)) {
            ("lenient", Err(_)) => Health::Unavailable,
            (_, Err(refusal)) => return Err(refusal.into()),
            ("unknown", _) => Health::Unspecified,
            _ if files(&stack.volume_folder()).is_empty() => Health::Unavailable,
            _ => Health::Healthy,
        };
        let detail = format!("serial {} in {}", stack.serial, stack.region);
        let check = types::Check { health: health.into(), detail, ..types::Check::default() };
        Ok(types::StatusResponse {
            overall: health.into(),
            checks: vec![check],
            ..types::StatusResponse::default()
        })
    }

    async fn backup(
        &self,
        call: Call,
        request: types::BackupRequest,
        events: events::BackupEventSender,
    ) -> Result<types::BackupResult, operations::BackupError> {
        let stack = start!(request, events);
        begin("backup")?;
        halfway(&call).await?;
        let id = format!("copy-{}", files(&stack.backup_folder()).len() + 1);
        copy_all(&stack.volume_folder(), &stack.backup_folder().join(&id))?;
        Ok(types::BackupResult { items: vec![backup(id)] })
    }

    /// Only the verification notices a missing backup.
    async fn restore(
        &self,
        call: Call,
        request: types::RestoreRequest,
        events: events::RestoreEventSender,
    ) -> Result<types::RestoreResult, operations::RestoreError> {
        let stack = start!(request, events);
        begin(if request.verify_only { "check" } else { "restore" })?;
        let source = stack.backup_folder().join(request.backup_ids.concat());
        if !request.verify_only {
            delete(&files(&stack.volume_folder()))?;
            halfway(&call).await?;
            copy_all(&source, &stack.volume_folder())?;
        } else if !source.exists() {
            return Err(NotFound::new(Outcome::NothingChanged, "there is no such backup").into());
        }
        Ok(types::RestoreResult {
            restored: request.backup_ids.into_iter().map(backup).collect(),
            state: None,
        })
    }

    async fn teardown(
        &self,
        call: Call,
        request: types::TeardownRequest,
        events: events::TeardownEventSender,
    ) -> Result<types::TeardownResult, operations::TeardownError> {
        events.started(PROFILE.started(request.context.as_ref())).await?;
        begin(if request.dry_run { "check" } else { "teardown" })?;
        sign_in(VALIDATED_TOKEN.get().map_or("", String::as_str))?;
        let folder = folder(&request.region, &request.marker);
        let mut deleted = files(&folder.join("volumes"));
        let mut left = files(&folder.join("backups"));
        if request.delete_backups {
            deleted.append(&mut left);
        }
        if !request.dry_run {
            halfway(&call).await?;
            delete(&deleted)?;
        }
        let resource = |path: PathBuf| types::OwnedResource {
            id: name(&path),
            r#type: "file".to_owned(),
            location: request.region.clone(),
            protected: false,
        };
        Ok(types::TeardownResult {
            deleted: deleted.into_iter().map(resource).collect(),
            left: left.into_iter().map(resource).collect(),
        })
    }

    /// Prints the size of its terminal and the first input. The command is the exit code.
    async fn exec(
        &self,
        _: Call,
        mut messages: Receiver<types::ExecInput>,
        events: events::ExecEventSender,
    ) -> Result<types::ExecDone, operations::ExecError> {
        let mut exit_code = 0;
        events.started(types::Started::default()).await?;
        while let Some(message) = messages.message().await? {
            let size = match message.input {
                Some(Input::Start(start)) => {
                    exit_code = start.command.concat().parse().unwrap_or_default();
                    start.size.filter(|_| start.tty)
                }
                Some(Input::Resize(size)) => Some(size),
                Some(Input::Stdin(bytes)) => {
                    events.stdout(format!("{bytes:?}").into_bytes()).await?;
                    break;
                }
                _ => break,
            };
            if let Some(size) = size {
                events.stderr(format!("{}x{}\n", size.columns, size.rows).into_bytes()).await?;
            }
        }
        Ok(types::ExecDone { exit_code, signal: None })
    }

    async fn redacted_outputs(
        &self,
        _: Call,
        request: types::OutputsRequest,
    ) -> Result<types::RedactedOutputsResponse, operations::RedactedOutputsError> {
        let stack: Stack = PROFILE.open(request.envelope.as_ref(), request.plan.as_ref())?;
        Ok(output::redacted(output::select(&request, [("region", output::plain(stack.region))])?))
    }

    async fn outputs(
        &self,
        _: Call,
        _: types::OutputsRequest,
    ) -> Result<types::OutputsResponse, operations::OutputsError> {
        Err(unsupported().into())
    }

    async fn logs(
        &self,
        _: Call,
        _: types::LogsRequest,
        _: events::LogsEventSender,
    ) -> Result<types::LogsDone, operations::LogsError> {
        Err(unsupported().into())
    }

    async fn refresh_credentials(
        &self,
        _: Call,
        _: types::RefreshCredentialsRequest,
    ) -> Result<types::RefreshCredentialsResponse, operations::RefreshCredentialsError> {
        Err(unsupported().into())
    }
}
