//! The operations of the contract.
//!
//! Each handler names all fields of its request, so that a new one fails the build.

use std::time::{Duration, SystemTime};

use counterpart_plugin_sdk::event::{Steps, log, now};
use counterpart_plugin_sdk::events::{
    ApplyEventSender, BackupEventSender, DestroyEventSender, ExecEventSender, LogsEventSender,
    PreviewEventSender, RefreshEventSender, RestoreEventSender, TeardownEventSender,
};
use counterpart_plugin_sdk::operations::{
    ApplyError, BackupError, DescribeError, DestroyError, ExecError, LogsError, OutputsError,
    PlanError, PreviewError, RedactedOutputsError, RefreshCredentialsError, RefreshError,
    RestoreError, StatusError, TeardownError, ValidateConfigError,
};
use counterpart_plugin_sdk::problem::{Conflict, NotFound, Upstream};
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{self, log_line::Level};
use counterpart_plugin_sdk::{
    Call, Interrupted, Outcome, Provider, Receiver, Secret, State, output, settings, version,
};
use uuid::Uuid;

use crate::changes::Changes;
use crate::data::remove_folder;
use crate::health::Probe;
use crate::local::{Local, PROFILE, WORKLOAD, check_owner, check_workload, owned_folder};
use crate::restore::Restore;
use crate::settings::{Settings, ignored};
use crate::site::{Token, blocking};
use crate::stack::{Stack, StackState, machine, refusal, unchanged};
use crate::{backups, exec, logs};

const CREDENTIAL_LIFETIME: Duration = Duration::from_mins(15);

impl Provider for Local {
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
        let problems = match settings::read::<Settings>(target.as_ref()) {
            Ok(settings) => settings.problems(&call),
            Err(problem) => vec![problem],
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
            envelope,
            target,
            application: _,
            runtime: _,
            allow_unsupported: _,
            allow_expired_preview: _,
            prior_state,
        } = &request;
        let settings: Settings =
            settings::read(target.as_ref()).map_err(|problem| settings::invalid(vec![problem]))?;
        let (errors, mut warnings): (Vec<_>, _) =
            settings.problems(&call).into_iter().partition(settings::is_error);
        if !errors.is_empty() {
            return Err(settings::invalid(errors).into());
        }
        let prior = prior_state.as_ref().map(|state| StackState::load(Some(state))).transpose()?;
        let envelope = envelope.clone().unwrap_or_default();
        let stack = Stack::new(&self.root, &envelope.stack)?;
        let state = StackState::new(settings, prior).map_err(unchanged)?;
        warnings
            .extend(check_owner::<PlanError>(&stack, &state)?.into_iter().chain(ignored(&request)));
        let state = StackState { place: Some(stack.place()), ..state };
        let site = stack.site();
        let gigabytes = blocking(move || site.data_size()).await / 1_000_000_000 + 1;
        let cost = |sku: &str, unit: &str, quantity, resource: &str| types::CostInput {
            sku: sku.to_owned(),
            unit: unit.to_owned(),
            quantity,
            region: envelope.region.clone(),
            resource: resource.to_owned(),
        };
        let cost_inputs = vec![
            cost("local-process", "hour", 730.0, WORKLOAD),
            cost(
                "local-disk",
                "gigabyte-month",
                f64::from(u32::try_from(gigabytes).unwrap_or(u32::MAX)),
                "database",
            ),
        ];
        let plan = PROFILE.plan(request, &state)?;
        Ok(types::PlanResponse { plan: Some(plan), cost_inputs, warnings })
    }

    async fn preview(
        &self,
        _: Call,
        request: types::StackRequest,
        events: PreviewEventSender,
    ) -> Result<types::ChangeReport, PreviewError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = request;
        let (stack, state) = self.open(envelope.as_ref(), plan.as_ref())?;
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 1).await?;
        steps.next(Action::Read, WORKLOAD, "compare the stack with its plan").await?;
        let changes = Changes::find(&stack.site(), &state).await.map_err(unchanged)?;
        Ok(types::ChangeReport {
            counts: Some(changes.counts()),
            changes: changes.list(),
            truncated: false,
        })
    }

    async fn apply(
        &self,
        call: Call,
        request: types::StackRequest,
        events: ApplyEventSender,
    ) -> Result<types::StackResult, ApplyError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = request;
        let (stack, state, _lock) = self.lock::<ApplyError>(envelope.as_ref(), plan.as_ref())?;
        let site = stack.site();
        let state = StackState { adopts: false, ..state };
        let changes = Changes::find(&site, &state).await.map_err(unchanged)?;
        if changes.application != Action::Same {
            site.check_start(&state).await.map_err(refusal)?;
        }
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 2).await?;
        steps.next(changes.database, "database", "").await?;
        site.create(&state).map_err(machine(Outcome::PartlyChanged))?;
        steps.next(changes.application, WORKLOAD, "").await?;
        if changes.application != Action::Same {
            site.stop().await.map_err(machine(Outcome::PartlyChanged))?;
            let process = tokio::select! {
                process = site.start(&self.program, &state) => process?,
                () = call.cancelled() => return Err(Interrupted::Cancelled.into()),
            };
            if listens(&state) {
                steps
                    .log(log(Level::Info, WORKLOAD, &format!("listening on port {}", process.port)))
                    .await?;
            }
        }
        let kept = format!(
            "the data of the former application stays in `{}` until `destroy`",
            site.folder.display()
        );
        let warnings = (changes.application == Action::Replace)
            .then(|| settings::warning("/command", "kept", &kept));
        let counts = Some(changes.counts());
        let warnings = warnings.into_iter().collect();
        Ok(types::StackResult { counts, state: Some(state.store()?), warnings })
    }

    async fn destroy(
        &self,
        _: Call,
        request: types::StackRequest,
        events: DestroyEventSender,
    ) -> Result<types::StackResult, DestroyError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = request;
        let (stack, state, _lock) = self.lock::<DestroyError>(envelope.as_ref(), plan.as_ref())?;
        if envelope.as_ref().is_some_and(|envelope| envelope.protected) {
            return Err(Conflict::new(Outcome::NothingChanged, "the stack is protected").into());
        }
        let site = stack.site();
        let delete = u32::from(site.exists());
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 2).await?;
        steps.next(Action::Delete, WORKLOAD, "").await?;
        let delete = delete + u32::from(site.stop().await.map_err(machine(Outcome::Unknown))?);
        steps.next(Action::Delete, "database", "").await?;
        blocking(move || site.delete()).await.map_err(machine(Outcome::PartlyChanged))?;
        let counts = types::ChangeCounts { delete, ..types::ChangeCounts::default() };
        let state = StackState { place: None, ..state };
        Ok(types::StackResult {
            counts: Some(counts),
            state: Some(state.store()?),
            warnings: Vec::new(),
        })
    }

    async fn refresh(
        &self,
        _: Call,
        request: types::StackRequest,
        events: RefreshEventSender,
    ) -> Result<types::StackResult, RefreshError> {
        let types::StackRequest { context, envelope, plan, ownership: _ } = request;
        let (stack, state) = self.open(envelope.as_ref(), plan.as_ref())?;
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 1).await?;
        steps.next(Action::Read, WORKLOAD, "look for the application").await?;
        // The state contains only settings, so that it cannot become outdated.
        let needed = Changes::find(&stack.site(), &state).await.map_err(unchanged)?.counts();
        // What `apply` would create has been deleted from the machine.
        let counts = types::ChangeCounts { delete: needed.create, create: 0, ..needed };
        Ok(types::StackResult {
            counts: Some(counts),
            state: Some(state.store()?),
            warnings: Vec::new(),
        })
    }

    async fn outputs(
        &self,
        _: Call,
        request: types::OutputsRequest,
    ) -> Result<types::OutputsResponse, OutputsError> {
        let types::OutputsRequest { envelope, plan, keys: _ } = &request;
        let (stack, state) = self.open(envelope.as_ref(), plan.as_ref())?;
        check_workload(&stack, WORKLOAD)?;
        let process = stack.site().last_process().map_err(unchanged)?;
        let data =
            if state.command.is_some() { stack.site().data() } else { stack.site().database() };
        let mut outputs = vec![
            ("database", output::plain(data.display().to_string())),
            ("password", output::secret(&state.password)),
        ];
        // An application that has never started has no address.
        if process.port != 0 && listens(&state) {
            outputs.push(("url", output::plain(format!("http://127.0.0.1:{}", process.port))));
        }
        Ok(output::select(&request, outputs)?)
    }

    async fn redacted_outputs(
        &self,
        call: Call,
        request: types::OutputsRequest,
    ) -> Result<types::RedactedOutputsResponse, RedactedOutputsError> {
        Ok(output::redacted(self.outputs(call, request).await?))
    }

    async fn status(
        &self,
        _: Call,
        request: types::StatusRequest,
    ) -> Result<types::StatusResponse, StatusError> {
        let types::StatusRequest { envelope, plan } = request;
        let (stack, _) = self.open(envelope.as_ref(), plan.as_ref())?;
        let (health, detail) = stack.site().health().await.map_err(unchanged)?;
        let check = types::Check {
            id: WORKLOAD.to_owned(),
            layer: "process".to_owned(),
            service: WORKLOAD.to_owned(),
            health: health.into(),
            detail,
        };
        Ok(types::StatusResponse {
            overall: health.into(),
            checks: vec![check],
            lock: None,
            observed_at: now(),
        })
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
            workload,
            since: _,
            until: _,
            filter: _,
            limit: _,
            follow: _,
        } = &request;
        let (stack, state) = self.open(envelope.as_ref(), plan.as_ref())?;
        check_workload(&stack, workload)?;
        events.started(PROFILE.started(None)).await?;
        let site = stack.site();
        let source = if state.command.is_some() { "output" } else { "requests" };
        tokio::select! {
            done = logs::send(&site, source, &request, &events) => done,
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
            command: _,
            tty,
            size: _,
            wait_for_ready: _,
        } = &start;
        if *tty {
            return Err(refusal("the provider has no terminals").into());
        }
        let (stack, state) = self.open(envelope.as_ref(), plan.as_ref())?;
        check_workload(&stack, workload)?;
        events.started(PROFILE.started(context.as_ref())).await?;
        exec::run(exec::command(&stack.site(), &state, &start)?, &call, messages, &events).await
    }

    async fn backup(
        &self,
        _: Call,
        request: types::BackupRequest,
        events: BackupEventSender,
    ) -> Result<types::BackupResult, BackupError> {
        let types::BackupRequest { context, envelope, plan, classes: _, expires_at } = &request;
        check_workload(&self.open(envelope.as_ref(), plan.as_ref())?.0, WORKLOAD)?;
        let classes = backups::classes(&request)?;
        let (stack, state, _lock) = self.lock::<BackupError>(envelope.as_ref(), plan.as_ref())?;
        let expires_at = expires_at.and_then(|end| SystemTime::try_from(end).ok());
        let total = u32::try_from(classes.len()).unwrap_or(u32::MAX);
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), total).await?;
        let mut items = Vec::new();
        for class in classes {
            let resource = if class == types::DataClass::Database { "database" } else { "state" };
            steps.next(Action::Read, resource, "").await?;
            items.push(self.back_up(&stack, &state, class, expires_at).await?);
        }
        if state.deletes_expired_backups {
            for id in
                stack.backups().delete_expired(&items).map_err(machine(Outcome::PartlyChanged))?
            {
                steps
                    .log(log(Level::Info, "backups", &format!("deleted the expired backup {id}")))
                    .await?;
            }
        } else if expires_at.is_some() {
            let text = "they stay until `teardown --delete-backups`; `--keep` needs \
                        `delete_expired_backups: true`";
            steps.log(log(Level::Info, "backups", text)).await?;
        }
        Ok(types::BackupResult { items })
    }

    async fn restore(
        &self,
        _: Call,
        request: types::RestoreRequest,
        events: RestoreEventSender,
    ) -> Result<types::RestoreResult, RestoreError> {
        let types::RestoreRequest { context, envelope, plan, backup_ids, verify_only } = request;
        let (stack, state, _lock) = self.lock::<RestoreError>(envelope.as_ref(), plan.as_ref())?;
        let backups = stack.backups();
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 2).await?;
        steps.next(Action::Read, "backups", "compare the backups with their digests").await?;
        let storage = backups.clone();
        let verified =
            move || backup_ids.iter().map(|id| storage.verified(id)).collect::<Result<Vec<_>, _>>();
        let found = blocking(verified).await?;
        let restored: Vec<_> = found.iter().map(|backup| backups.item(backup)).collect();
        let restore = Restore::new(&stack, &state, &found)?;
        if verify_only {
            return Ok(types::RestoreResult { restored, state: Some(state.store()?) });
        }
        steps.next(Action::Replace, restore.resource(), "").await?;
        let state = restore.run(&self.program).await?;
        Ok(types::RestoreResult { restored, state: Some(state.store()?) })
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
            delete_backups,
            dry_run,
        } = request;
        // The marker of a stack is its name.
        let stack = Stack::new(&self.root, &marker)?;
        let _lock = stack.lock()?;
        let site = stack.site();
        let backups = stack.backups();
        let mut steps = Steps::start(events, PROFILE.started(context.as_ref()), 2).await?;
        let mut result = types::TeardownResult::default();
        let action = |deletes: bool| match (dry_run, deletes) {
            (true, _) => Action::Read,
            (false, true) => Action::Delete,
            (false, false) => Action::Same,
        };
        steps.next(action(site.folder.exists()), WORKLOAD, "").await?;
        if site.folder.exists() {
            result.deleted.push(owned_folder("application", &site.folder, false));
            if !dry_run {
                site.stop().await.map_err(machine(Outcome::Unknown))?;
                site.delete().map_err(machine(Outcome::PartlyChanged))?;
            }
        }
        steps.next(action(delete_backups && backups.exist()), "backups", "").await?;
        if backups.exist() && !delete_backups {
            result.left.push(owned_folder("backups", &backups.folder, true));
        } else if backups.exist() {
            result.deleted.push(owned_folder("backups", &backups.folder, false));
        }
        if !dry_run && result.left.is_empty() {
            remove_folder(&stack.folder).map_err(machine(Outcome::PartlyChanged))?;
        }
        Ok(result)
    }

    async fn refresh_credentials(
        &self,
        _: Call,
        request: types::RefreshCredentialsRequest,
    ) -> Result<types::RefreshCredentialsResponse, RefreshCredentialsError> {
        let types::RefreshCredentialsRequest { envelope, plan, audiences } = request;
        let (stack, state) = self.open(envelope.as_ref(), plan.as_ref())?;
        check_workload(&stack, WORKLOAD)?;
        if state.command.is_some() {
            let message =
                "only the list of notes accepts tokens; a command can use the output `password`";
            return Err(NotFound::new(Outcome::NothingChanged, message).into());
        }
        if let Some(unknown) = audiences.iter().find(|audience| *audience != WORKLOAD) {
            let message = format!(
                "unknown audience `{unknown}`; the provider has credentials for `{WORKLOAD}`"
            );
            return Err(NotFound::new(Outcome::NothingChanged, message).into());
        }
        let site = stack.site();
        let expires_at = SystemTime::now() + CREDENTIAL_LIFETIME;
        let secret = Secret::new(Uuid::new_v4().simple().to_string());
        let token = Token::new(secret.reveal(), Some(expires_at));
        blocking(move || site.add_token(token)).await.map_err(machine(Outcome::Unknown))?;
        let credential = types::Credential {
            audience: WORKLOAD.to_owned(),
            kind: "bearer".to_owned(),
            secret: Some(types::Secret { value: secret.reveal().into() }),
            expires_at: Some(expires_at.into()),
        };
        Ok(types::RefreshCredentialsResponse { credentials: vec![credential] })
    }
}

impl Local {
    /// Stops a command while its data is copied: the provider does not know which of its files must
    /// match each other.
    async fn back_up(
        &self,
        stack: &Stack,
        state: &StackState,
        class: types::DataClass,
        expires_at: Option<SystemTime>,
    ) -> Result<types::BackupItem, Upstream> {
        let site = stack.site();
        let backups = stack.backups();
        let copy = state.clone();
        let must_stop = class == types::DataClass::Database && state.command.is_some();
        if must_stop && site.running().map_err(unchanged)?.is_some() {
            let not_stopped = |reason| {
                format!("the application was not stopped, since it could not start again: {reason}")
            };
            site.check_start(state)
                .await
                .map_err(|reason| Upstream::new(Outcome::PartlyChanged, not_stopped(reason)))?;
        }
        let was_running = must_stop && site.stop().await.map_err(machine(Outcome::Unknown))?;
        let item = blocking(move || backups.create(class, &copy, expires_at)).await;
        // Also after a failed copy.
        if was_running && let Err(error) = site.start(&self.program, state).await {
            let copy = item.map_or_else(
                |error| format!("failed ({error})"),
                |item| format!("`{}` is complete", item.id),
            );
            return Err(Upstream {
                message: format!("the backup {copy}, but {}", error.message),
                ..error
            });
        }
        item.map_err(machine(Outcome::PartlyChanged))
    }
}

/// Whether the application is expected to use its port.
fn listens(state: &StackState) -> bool {
    state.command.as_ref().is_none_or(|command| command.probe != Probe::Process)
}
