//! The operations of the contract.
//!
//! Each handler names all fields of its request, so that a new one fails the build.

use std::process::Stdio;

use counterpart_plugin_sdk::event::{Steps, log};
use counterpart_plugin_sdk::events::{
    ApplyEventSender, BackupEventSender, DestroyEventSender, ExecEventSender, LogsEventSender,
    PreviewEventSender, RefreshEventSender, RestoreEventSender, TeardownEventSender,
};
use counterpart_plugin_sdk::extensions::{
    NATIVE_STATE, NO_REFRESH, RECOVERY, Requests, SLOW_READS, SUPPLIED_VALUES, UNAPPLIED_EDITS,
    UPGRADE_MODULES,
};
use counterpart_plugin_sdk::operations::{
    ApplyError, BackupError, DescribeError, DestroyError, ExecError, LogsError, OutputsError,
    PlanError, PreviewError, RedactedOutputsError, RefreshCredentialsError, RefreshError,
    RestoreError, StatusError, TeardownError, ValidateConfigError,
};
use counterpart_plugin_sdk::preview::{self, FingerprintRequest, NAMES_MISSING};
use counterpart_plugin_sdk::problem::Conflict;
use counterpart_plugin_sdk::settings::{read, warning};
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::log_line::Level;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{self, DataClass, Tier};
use counterpart_plugin_sdk::{
    Call, Interrupted, Outcome, Profile, Provider, Receiver, State, TEARDOWN_NEEDS_DESTROY, exec,
    method, output, version,
};
use counterpart_tofu::SecretSettings;

use crate::change::Change;
use crate::ephemeral::Supplied;
use crate::failure::{machine, refusal, unchanged, unsupported};
use crate::folder::Folder;
use crate::previews::{self, Previews};
use crate::protection::{self, ConfiguredModules};
use crate::stack::{Stack, StackState};
use crate::{backups, logs, outputs, planning, recovery, reports, settings, teardown};

pub(crate) const PROFILE: Profile = Profile {
    id: "tofu",
    version: env!("CARGO_PKG_VERSION"),
    runtimes: &[("module", Tier::Certified)],
    settings_schema: settings::SCHEMA,
    // They depend on the module.
    outputs: &[],
    capabilities: &[
        "logs.follow",
        NAMES_MISSING,
        NATIVE_STATE,
        NO_REFRESH,
        RECOVERY,
        SLOW_READS,
        SUPPLIED_VALUES,
        TEARDOWN_NEEDS_DESTROY,
        UNAPPLIED_EDITS,
        UPGRADE_MODULES,
    ],
    unsupported: &[&method::REFRESH_CREDENTIALS],
};

#[derive(Default)]
pub(crate) struct TofuProvider {
    previews: Previews,
    supplied: Supplied,
    modules: ConfiguredModules,
}

impl Provider for TofuProvider {
    type Implements = version::V1_0_0;

    async fn describe(
        &self,
        _: Call,
        request: types::DescribeRequest,
    ) -> Result<types::DescribeResponse, DescribeError> {
        let types::DescribeRequest { host_protocol: _, host_version: _ } = request;
        Ok(PROFILE.describe::<StackState>(&request)?)
    }

    async fn validate_config(
        &self,
        call: Call,
        request: types::ValidateConfigRequest,
    ) -> Result<types::ValidateConfigResponse, ValidateConfigError> {
        let types::ValidateConfigRequest { target, runtime: _ } = request;
        let block = target.as_ref();
        let problems = if Requests::from_call(&call).supplied_values {
            read(block).map(|values| self.supplied.replace(values)).err().into_iter().collect()
        } else if Requests::from_call(&call).as_applied {
            settings::check_for_applied_stack(block).await
        } else {
            match settings::check(block).await {
                Ok(checked) => {
                    let mut problems = checked.mistakes(&call, &self.supplied);
                    let states = checked.state.settings.ignored_states();
                    problems.extend(states.map(|text| warning("/module", "state", &text)));
                    problems
                }
                Err(errors) => errors,
            }
        };
        Ok(types::ValidateConfigResponse { problems })
    }

    async fn plan(
        &self,
        call: Call,
        request: types::PlanRequest,
    ) -> Result<types::PlanResponse, PlanError> {
        let types::PlanRequest {
            context: _,
            envelope: _,
            target: _,
            application: _,
            runtime: _,
            allow_unsupported: _,
            allow_expired_preview: _,
            prior_state: _,
        } = request;
        let state = Box::pin(planning::state(&call, &request, &self.supplied)).await?;
        let warnings = if Requests::from_call(&call).unapplied_edits {
            self.modules.insert(request.envelope.as_ref(), &state.settings.module);
            let directories = protection::module_directories(&call, &state.settings.module);
            let edited = directories.first().unwrap_or(&state.settings.module);
            let edits = settings::unapplied_edits(&state.module, edited);
            edits.into_iter().chain(state.retained_warnings()).collect()
        } else {
            planning::ignored(&request).into_iter().collect()
        };
        Ok(types::PlanResponse {
            plan: Some(PROFILE.plan(request, &state)?),
            warnings,
            ..types::PlanResponse::default()
        })
    }

    async fn preview(
        &self,
        call: Call,
        request: types::StackRequest,
        events: PreviewEventSender,
    ) -> Result<types::ChangeReport, PreviewError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = &request;
        let envelope = envelope.as_ref();
        let asked = FingerprintRequest::from_call(&call);
        let mut state = StackState::open(envelope, plan.as_ref())?;
        state.layout = previews::layout(&state, asked.as_ref());
        let mut stack = Stack::with_state::<PreviewError>(&call, envelope, state).await?;
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 1).await?;
        steps.next(Action::Read, "resources", "compare them with the module").await?;
        let failed = unchanged::<PreviewError>;
        if Requests::from_call(&call).upgrade_modules {
            let variables = stack.variables(&self.supplied).map_err(failed)?;
            Box::pin(stack.workspace.upgrade(&variables)).await.map_err(failed)?;
        }
        let plan = Box::pin(stack.plan(&self.supplied)).await.map_err(failed)?;

        if Requests::from_call(&call).description {
            let pins = stack.workspace.pins(&plan).map_err(failed)?;
            for change in pins.changes_since(&stack.state.module.pins) {
                steps.log(preview::description(&change)).await?;
            }
            let text = stack.describe(&plan).await.map_err(failed)?;
            for line in reports::description(&plan, &text) {
                steps.log(line).await?;
            }
        }
        for warning in plan.warnings() {
            steps.log(log(Level::Warn, "tofu", warning)).await?;
        }
        for address in plan.vanished() {
            steps.log(preview::missing(address)).await?;
        }
        for line in self.previews.note(&request, asked, &stack, &plan)? {
            steps.log(line).await?;
        }
        Ok(reports::preview(&plan))
    }

    async fn apply(
        &self,
        call: Call,
        request: types::StackRequest,
        events: ApplyEventSender,
    ) -> Result<types::StackResult, ApplyError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = &request;
        let envelope = envelope.as_ref();
        let mut state = StackState::open(envelope, plan.as_ref())?;
        self.previews.restore(&request, &mut state);
        let mut stack = Stack::with_state::<ApplyError>(&call, envelope, state).await?;
        // Planning again also finds what has changed while the user was reading the preview.
        let plan = stack.plan(&self.supplied).await.map_err(unchanged::<ApplyError>)?;
        self.previews.require(&request, &stack, &plan)?;
        stack.state.module.pins = stack.workspace.pins(&plan).map_err(unchanged::<ApplyError>)?;

        let counts = reports::counts(&plan, plan.changes());
        let total = reports::count(plan.changes().len()).saturating_add(counts.replace);
        let steps = Steps::start(events, PROFILE.started(context.as_ref()), total).await?;
        Box::pin(Change::Apply(&plan).run(&call, &mut stack, steps)).await?;
        stack.state.secret_settings.forget_replaced();
        Ok(types::StackResult {
            counts: Some(counts),
            state: Some(stack.state.store()?),
            warnings: Vec::new(),
        })
    }

    async fn destroy(
        &self,
        call: Call,
        request: types::StackRequest,
        events: DestroyEventSender,
    ) -> Result<types::StackResult, DestroyError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = request;
        let (envelope, plan) = (envelope.as_ref(), plan.as_ref());
        let mut stack = Stack::open::<DestroyError>(&call, envelope, plan).await?;
        if envelope.is_some_and(|envelope| envelope.protected) {
            return Err(Conflict::new(Outcome::NothingChanged, "the stack is protected").into());
        }
        for edited in protection::module_directories(&call, &self.modules.find(&stack)) {
            if stack.workspace.lacks_protection_in(&edited)
                && stack.collect_state().map_err(unchanged::<DestroyError>)? > 0
            {
                drop(stack);
                Box::pin(protection::check(&call, (envelope, plan), &edited, &self.supplied))
                    .await?;
                stack = Stack::open::<DestroyError>(&call, envelope, plan).await?;
            }
        }

        if Requests::from_call(&call).no_refresh {
            stack.workspace.skip_refresh();
        }
        let variables = stack.variables(&self.supplied).map_err(unchanged::<DestroyError>)?;
        // Once the change has begun, this refusal would count as a partial deletion.
        stack.workspace.check_recorded().await.map_err(unchanged::<DestroyError>)?;
        let existing = stack.collect_state().map_err(unchanged::<DestroyError>)?;
        let warnings = stack.state.retained_warnings();
        let delete = reports::count(existing.saturating_sub(warnings.len()));
        let steps = Steps::start(events, PROFILE.started(context.as_ref()), delete).await?;
        Box::pin(Change::Destroy(&variables).run(&call, &mut stack, steps)).await?;
        let counts = types::ChangeCounts { delete, ..types::ChangeCounts::default() };
        Ok(types::StackResult { counts: Some(counts), state: Some(stack.state.store()?), warnings })
    }

    async fn refresh(
        &self,
        call: Call,
        request: types::StackRequest,
        events: RefreshEventSender,
    ) -> Result<types::StackResult, RefreshError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = request;
        let failed = unchanged::<RefreshError>;
        let mut stack =
            Stack::open::<RefreshError>(&call, envelope.as_ref(), plan.as_ref()).await?;
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 1).await?;
        if Requests::from_call(&call).recovery {
            return Box::pin(recovery::resolve(&call, &mut stack, &self.supplied, &steps)).await;
        }
        steps.next(Action::Read, "resources", "").await?;
        // A refresh can't find unrecorded resources, so its success would look like an all-clear.
        if let Err(refusal) = stack.workspace.check_recorded().await {
            steps.log(log(Level::Warn, "tofu", &refusal.to_string())).await?;
        }
        stack.collect_outcome().await.map_err(failed)?;
        let Some(before) = stack.workspace.state().map_err(failed)? else {
            let state = Some(stack.state.store()?);
            return Ok(types::StackResult { state, ..types::StackResult::default() });
        };
        let variables = stack.variables(&self.supplied).map_err(failed)?;
        let plan = stack.workspace.refresh(&variables).await.map_err(failed)?;
        let applied = stack.workspace.apply(&plan).await;
        let refreshed = applied.and_then(|_| stack.collect_state());
        // The host may refuse to forget missing resources, so neither a checkpoint nor the folder
        // gets the result.
        stack.workspace.replace_state(&before).and(refreshed).map_err(failed)?;
        let counts = Some(reports::counts(&plan, plan.drift()));
        Ok(types::StackResult { counts, state: Some(stack.state.store()?), warnings: Vec::new() })
    }

    async fn outputs(
        &self,
        call: Call,
        request: types::OutputsRequest,
    ) -> Result<types::OutputsResponse, OutputsError> {
        let types::OutputsRequest { envelope, plan, keys: _ } = &request;
        let state = StackState::open(envelope.as_ref(), plan.as_ref())?;
        if Requests::from_call(&call).native_state {
            let file = state.tofu.map(|text| (NATIVE_STATE, outputs::state_file(text)));
            return Ok(output::select(&request, file)?);
        }

        let all = state.outputs()?;
        Ok(output::select(
            &request,
            all.iter().map(|(name, value)| (name.as_str(), outputs::convert(value))),
        )?)
    }

    async fn redacted_outputs(
        &self,
        _: Call,
        request: types::OutputsRequest,
    ) -> Result<types::RedactedOutputsResponse, RedactedOutputsError> {
        let state = StackState::open(request.envelope.as_ref(), request.plan.as_ref())?;
        // Unlike the host, the state knows these even without the values of `!env` and `!file`.
        let secrets = SecretSettings::default().texts(&state.settings.variables);
        let all = state.outputs()?;
        let converted = all.iter().map(|(name, output)| {
            let mut output = output.clone();
            output.sensitive |= outputs::has_secret(&output.value, &secrets);
            (name.as_str(), outputs::convert(&output))
        });
        Ok(output::redacted(output::select(&request, converted)?))
    }

    async fn status(
        &self,
        call: Call,
        request: types::StatusRequest,
    ) -> Result<types::StatusResponse, StatusError> {
        let types::StatusRequest { envelope, plan } = request;
        let mut stack = Stack::open::<StatusError>(&call, envelope.as_ref(), plan.as_ref()).await?;
        if Requests::from_call(&call).recovery {
            return recovery::list(&call, &mut stack).await;
        }
        let plan = stack.plan(&self.supplied).await.map_err(unchanged::<StatusError>)?;
        Ok(reports::status(&plan))
    }

    async fn logs(
        &self,
        call: Call,
        request: types::LogsRequest,
        events: LogsEventSender,
    ) -> Result<types::LogsDone, LogsError> {
        let types::LogsRequest {
            envelope,
            plan,
            workload: _,
            since: _,
            until: _,
            filter: _,
            limit: _,
            follow: _,
        } = &request;
        let stack = Stack::open::<LogsError>(&call, envelope.as_ref(), plan.as_ref()).await?;
        let words =
            stack.state.settings.commands.logs.as_ref().ok_or_else(|| unsupported("logs"))?;
        let command = stack.workspace.command(words).map_err(unchanged::<LogsError>)?;
        // A followed log must not block a change.
        drop(stack);
        events.started(PROFILE.started(None)).await?;
        tokio::select! {
            done = logs::send(command, &request, &events) => done,
            () = call.cancelled() => Err(Interrupted::Cancelled.into()),
        }
    }

    async fn exec(
        &self,
        call: Call,
        mut messages: Receiver<types::ExecInput>,
        events: ExecEventSender,
    ) -> Result<types::ExecDone, ExecError> {
        let first = messages.message().await?.and_then(|message| message.input);
        let Some(Input::Start(start)) = first else {
            return Err(refusal("the first message must name a command").into());
        };
        let types::ExecStart {
            context,
            envelope,
            plan,
            workload,
            container: _,
            command: arguments,
            tty,
            size: _,
            wait_for_ready: _,
        } = start;
        if tty {
            return Err(refusal("the provider has no terminals").into());
        }
        let stack = Stack::open::<ExecError>(&call, envelope.as_ref(), plan.as_ref()).await?;
        let words =
            stack.state.settings.commands.exec.as_ref().ok_or_else(|| unsupported("exec"))?;
        let mut command = stack.workspace.command(words).map_err(unchanged::<ExecError>)?;
        drop(stack);
        command.args(arguments).env("COUNTERPART_WORKLOAD", workload);
        events.started(PROFILE.started(context.as_ref())).await?;
        // The command stays in the provider's process group, so the host ends whatever it leaves
        // behind.
        command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().map_err(machine("start `commands.exec`"))?;
        tokio::select! {
            done = exec::relay(&mut child, messages, &events) => done,
            () = call.cancelled() => Err(Interrupted::Cancelled.into()),
        }
    }

    async fn backup(
        &self,
        call: Call,
        request: types::BackupRequest,
        events: BackupEventSender,
    ) -> Result<types::BackupResult, BackupError> {
        let types::BackupRequest { context, envelope, plan, classes, expires_at: _ } = request;
        if classes != [i32::from(DataClass::Database)] {
            return Err(refusal("the provider backs up only the class `database`").into());
        }
        let mut stack = Stack::open::<BackupError>(&call, envelope.as_ref(), plan.as_ref()).await?;
        let command =
            stack.state.settings.commands.backup.clone().ok_or_else(|| unsupported("backup"))?;
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 1).await?;
        steps.next(Action::Read, "database", "").await?;
        if Requests::from_call(&call).shared_state
            && let Some(warning) = backups::local_warning(&stack)
        {
            steps.log(warning).await?;
        }
        Ok(types::BackupResult { items: vec![backups::create(&mut stack, &command).await?] })
    }

    async fn restore(
        &self,
        call: Call,
        request: types::RestoreRequest,
        events: RestoreEventSender,
    ) -> Result<types::RestoreResult, RestoreError> {
        let types::RestoreRequest { context, envelope, plan, backup_ids, verify_only } = request;
        let [id] = backup_ids.as_slice() else {
            return Err(refusal("the provider restores exactly one backup at a time").into());
        };
        let mut stack =
            Stack::open::<RestoreError>(&call, envelope.as_ref(), plan.as_ref()).await?;
        let command =
            stack.state.settings.commands.restore.clone().ok_or_else(|| unsupported("restore"))?;
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 2).await?;
        steps.next(Action::Read, "backup", "compare it with its digest").await?;
        let item = backups::verify(&stack, id)?;
        if !verify_only {
            if stack.collect_state().map_err(unchanged::<RestoreError>)? == 0 {
                return Err(Conflict::new(
                    Outcome::NothingChanged,
                    "the stack has no resources; first run `apply`",
                )
                .into());
            }
            steps.next(Action::Replace, "database", "").await?;
            backups::restore(&mut stack, &command, &item).await?;
        }
        Ok(types::RestoreResult { restored: vec![item], state: Some(stack.state.store()?) })
    }

    async fn teardown(
        &self,
        _: Call,
        request: types::TeardownRequest,
        events: TeardownEventSender,
    ) -> Result<types::TeardownResult, TeardownError> {
        let types::TeardownRequest {
            context,
            project: _,
            region: _,
            marker,
            delete_backups: _,
            dry_run: _,
        } = &request;
        // The marker of a stack is its name.
        let folder = Folder::lock::<TeardownError>(marker).await?;
        events.started(PROFILE.started(context.as_ref())).await?;
        teardown::run(&folder, &request).await
    }

    async fn refresh_credentials(
        &self,
        _: Call,
        _: types::RefreshCredentialsRequest,
    ) -> Result<types::RefreshCredentialsResponse, RefreshCredentialsError> {
        Err(refusal("the provider has no credentials; use the outputs of the module").into())
    }
}
