//! The operations of the contract.

use std::io;
use std::time::{Duration, SystemTime};

use counterpart_plugin_sdk::event::{Steps, log, now};
use counterpart_plugin_sdk::events::{
    ApplyEventSender, BackupEventSender, DestroyEventSender, ExecEventSender, LogsEventSender, PreviewEventSender,
    RefreshEventSender, RestoreEventSender, TeardownEventSender,
};
use counterpart_plugin_sdk::operations::{
    ApplyError, BackupError, DescribeError, DestroyError, ExecError, LogsError, OutputsError, PlanError, PreviewError,
    RedactedOutputsError, RefreshCredentialsError, RefreshError, RestoreError, StatusError, TeardownError,
    ValidateConfigError,
};
use counterpart_plugin_sdk::problem::{Conflict, Integrity, Invalid, NotFound};
use counterpart_plugin_sdk::types::exec_input::Input;
use counterpart_plugin_sdk::types::progress::Action;
use counterpart_plugin_sdk::types::{self, log_line::Level};
use counterpart_plugin_sdk::{
    Call, Interrupted, Outcome, Provider, Receiver, Secret, State, output, settings, version,
};
use uuid::Uuid;

use crate::local::{Local, PROFILE, WORKLOAD, check_workload, owned_folder};
use crate::process::Process;
use crate::site::{Token, blocking, read, write};
use crate::stack::{Changes, Settings, Stack, StackState, machine};
use crate::{backups, exec, logs};

const CREDENTIAL_LIFETIME: Duration = Duration::from_mins(15);

impl Provider for Local {
    type Implements = version::V1_0_0;

    async fn describe(
        &self,
        _: Call,
        request: types::DescribeRequest,
    ) -> Result<types::DescribeResponse, DescribeError> {
        Ok(PROFILE.describe::<StackState>(&request)?)
    }

    async fn validate_config(
        &self,
        _: Call,
        request: types::ValidateConfigRequest,
    ) -> Result<types::ValidateConfigResponse, ValidateConfigError> {
        let problems = match settings::read::<Settings>(request.target.as_ref()) {
            Ok(settings) => settings.problems(),
            Err(problem) => vec![problem],
        };
        Ok(types::ValidateConfigResponse { problems })
    }

    async fn plan(&self, _: Call, request: types::PlanRequest) -> Result<types::PlanResponse, PlanError> {
        let settings: Settings =
            settings::read(request.target.as_ref()).map_err(|problem| settings::invalid(vec![problem]))?;
        let (errors, warnings): (Vec<_>, _) = settings.problems().into_iter().partition(settings::is_error);
        if !errors.is_empty() {
            return Err(settings::invalid(errors).into());
        }
        let prior = request.prior_state.as_ref().map(|state| StackState::load(Some(state))).transpose()?;
        let envelope = request.envelope.clone().unwrap_or_default();
        let database = Stack::new(&self.root, &envelope.stack)?.site().database();
        let gigabytes = database.metadata().map_or(0, |file| file.len()) / 1_000_000_000 + 1;
        let cost = |sku: &str, unit: &str, quantity, resource: &str| types::CostInput {
            sku: sku.to_owned(),
            unit: unit.to_owned(),
            quantity,
            region: envelope.region.clone(),
            resource: resource.to_owned(),
        };
        let cost_inputs = vec![
            cost("local-process", "hour", 730.0, WORKLOAD),
            cost("local-disk", "gigabyte-month", f64::from(u32::try_from(gigabytes).unwrap_or(u32::MAX)), "database"),
        ];
        let plan = PROFILE.plan(request, &StackState::new(settings, prior))?;
        Ok(types::PlanResponse { plan: Some(plan), cost_inputs, warnings })
    }

    async fn preview(
        &self,
        _: Call,
        request: types::StackRequest,
        events: PreviewEventSender,
    ) -> Result<types::ChangeReport, PreviewError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 1).await?;
        steps.next(Action::Read, WORKLOAD, "compare the stack with its plan").await?;
        let changes = Changes::find(&stack.site(), &state).map_err(machine(Outcome::NothingChanged))?;
        Ok(types::ChangeReport { counts: Some(changes.counts()), changes: changes.list(), truncated: false })
    }

    async fn apply(
        &self,
        _: Call,
        request: types::StackRequest,
        events: ApplyEventSender,
    ) -> Result<types::StackResult, ApplyError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let (_lock, site) = (stack.lock()?, stack.site());
        let changes = Changes::find(&site, &state).map_err(machine(Outcome::NothingChanged))?;
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 2).await?;
        steps.next(changes.database, "database", "").await?;
        site.create().map_err(machine(Outcome::PartlyChanged))?;
        steps.next(changes.application, WORKLOAD, "").await?;
        if changes.application != Action::Same {
            site.stop().await.map_err(machine(Outcome::PartlyChanged))?;
            write(&site.settings(), &state.site_settings()).map_err(machine(Outcome::PartlyChanged))?;
            let process = site.start(&self.program).await.map_err(machine(Outcome::PartlyChanged))?;
            steps.log(log(Level::Info, WORKLOAD, &format!("listening on port {}", process.port))).await?;
        }
        Ok(types::StackResult { counts: Some(changes.counts()), state: Some(state.store()?), warnings: Vec::new() })
    }

    async fn destroy(
        &self,
        _: Call,
        request: types::StackRequest,
        events: DestroyEventSender,
    ) -> Result<types::StackResult, DestroyError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        if request.envelope.as_ref().is_some_and(|envelope| envelope.protected) {
            return Err(Conflict::new(Outcome::NothingChanged, "the stack is protected").into());
        }
        let (_lock, site) = (stack.lock()?, stack.site());
        let delete = u32::from(site.exists());
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 2).await?;
        steps.next(Action::Delete, WORKLOAD, "").await?;
        let delete = delete + u32::from(site.stop().await.map_err(machine(Outcome::Unknown))?);
        steps.next(Action::Delete, "database", "").await?;
        site.delete().map_err(machine(Outcome::PartlyChanged))?;
        let counts = types::ChangeCounts { delete, ..types::ChangeCounts::default() };
        Ok(types::StackResult { counts: Some(counts), state: Some(state.store()?), warnings: Vec::new() })
    }

    async fn refresh(
        &self,
        _: Call,
        request: types::StackRequest,
        events: RefreshEventSender,
    ) -> Result<types::StackResult, RefreshError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 1).await?;
        steps.next(Action::Read, WORKLOAD, "look for the application").await?;
        // The state contains only settings, so that it cannot become outdated.
        let needed = Changes::find(&stack.site(), &state).map_err(machine(Outcome::NothingChanged))?.counts();
        // What `apply` would create has been deleted from the machine.
        let counts = types::ChangeCounts { delete: needed.create, create: 0, ..needed };
        Ok(types::StackResult { counts: Some(counts), state: Some(state.store()?), warnings: Vec::new() })
    }

    async fn outputs(&self, _: Call, request: types::OutputsRequest) -> Result<types::OutputsResponse, OutputsError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        check_workload(&stack, WORKLOAD)?;
        let process: Process =
            read(&stack.site().process()).map_err(machine(Outcome::NothingChanged))?.unwrap_or_default();
        let outputs = [
            ("url", output::plain(format!("http://127.0.0.1:{}", process.port))),
            ("database", output::plain(stack.site().database().display().to_string())),
            ("password", output::secret(&state.password)),
        ];
        Ok(output::select(&request, outputs)?)
    }

    async fn redacted_outputs(
        &self,
        call: Call,
        request: types::OutputsRequest,
    ) -> Result<types::RedactedOutputsResponse, RedactedOutputsError> {
        Ok(output::redacted(self.outputs(call, request).await?))
    }

    async fn status(&self, _: Call, request: types::StatusRequest) -> Result<types::StatusResponse, StatusError> {
        let (stack, _) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let (health, detail) = stack.site().health().await.map_err(machine(Outcome::NothingChanged))?;
        let check = types::Check {
            id: WORKLOAD.to_owned(),
            layer: "process".to_owned(),
            service: WORKLOAD.to_owned(),
            health: health.into(),
            detail,
        };
        Ok(types::StatusResponse { overall: health.into(), checks: vec![check], lock: None, observed_at: now() })
    }

    async fn logs(
        &self,
        call: Call,
        request: types::LogsRequest,
        events: LogsEventSender,
    ) -> Result<types::LogsDone, LogsError> {
        let (stack, _) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        check_workload(&stack, &request.workload)?;
        events.started(PROFILE.started(None)).await?;
        let site = stack.site();
        tokio::select! {
            done = logs::send(&site, &request, &events) => done,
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
            return Err(Invalid::new(Outcome::NothingChanged, "the first message must name a command").into());
        };
        if start.tty {
            return Err(Invalid::new(Outcome::NothingChanged, "the provider has no terminals").into());
        }
        let (stack, _) = self.open(start.envelope.as_ref(), start.plan.as_ref())?;
        check_workload(&stack, &start.workload)?;
        events.started(PROFILE.started(start.context.as_ref())).await?;
        exec::run(&stack.site(), &start, &call, messages, &events).await
    }

    async fn backup(
        &self,
        _: Call,
        request: types::BackupRequest,
        events: BackupEventSender,
    ) -> Result<types::BackupResult, BackupError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        check_workload(&stack, WORKLOAD)?;
        let classes = backups::classes(&request)?;
        let (_lock, backups, state) = (stack.lock()?, stack.backups(), state.store()?);
        let total = u32::try_from(classes.len()).unwrap_or(u32::MAX);
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), total).await?;
        let mut items = Vec::new();
        for class in classes {
            let resource = if class == types::DataClass::Database { "database" } else { "state" };
            steps.next(Action::Read, resource, "").await?;
            let (backups, state) = (backups.clone(), state.clone());
            let item = blocking(move || backups.create(class, &state)).await;
            items.push(item.map_err(machine(Outcome::PartlyChanged))?);
        }
        Ok(types::BackupResult { items })
    }

    async fn restore(
        &self,
        _: Call,
        request: types::RestoreRequest,
        events: RestoreEventSender,
    ) -> Result<types::RestoreResult, RestoreError> {
        let (stack, state) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        let (_lock, site, backups) = (stack.lock()?, stack.site(), stack.backups());
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 2).await?;
        steps.next(Action::Read, "backups", "compare the backups with their digests").await?;
        let (storage, ids) = (backups.clone(), request.backup_ids);
        let verified = move || ids.iter().map(|id| storage.verified(id)).collect::<Result<Vec<_>, _>>();
        let found = blocking(verified).await?;
        let restored = found.iter().map(|backup| backups.item(backup)).collect();
        if request.verify_only {
            return Ok(types::RestoreResult { restored, state: Some(state.store()?) });
        }
        steps.next(Action::Replace, "database", "").await?;
        let was_running = site.stop().await.map_err(machine(Outcome::Unknown))?;
        let replaced = move || found.iter().map(|backup| backups.restore(backup)).collect::<io::Result<Vec<_>>>();
        let states = blocking(replaced).await.map_err(machine(Outcome::PartlyChanged))?;
        let last = states.into_iter().flatten().next_back();
        let state = last.map_or(Ok(state), |last| StackState::load(Some(&last)));
        let state = state.map_err(|error| Integrity { outcome: Outcome::PartlyChanged, ..error })?;
        if was_running {
            write(&site.settings(), &state.site_settings()).map_err(machine(Outcome::PartlyChanged))?;
            site.start(&self.program).await.map_err(machine(Outcome::PartlyChanged))?;
        }
        Ok(types::RestoreResult { restored, state: Some(state.store()?) })
    }

    async fn teardown(
        &self,
        _: Call,
        request: types::TeardownRequest,
        events: TeardownEventSender,
    ) -> Result<types::TeardownResult, TeardownError> {
        // The marker of a stack is its name.
        let stack = Stack::new(&self.root, &request.marker)?;
        let (_lock, site, backups) = (stack.lock()?, stack.site(), stack.backups());
        let mut steps = Steps::start(events, PROFILE.started(request.context.as_ref()), 2).await?;
        let mut result = types::TeardownResult::default();
        steps.next(Action::Delete, WORKLOAD, "").await?;
        if site.folder.exists() {
            result.deleted.push(owned_folder("application", &site.folder, false));
            if !request.dry_run {
                site.stop().await.map_err(machine(Outcome::Unknown))?;
                site.delete().map_err(machine(Outcome::PartlyChanged))?;
            }
        }
        steps.next(Action::Delete, "backups", "").await?;
        if backups.exist() && !request.delete_backups {
            result.left.push(owned_folder("backups", &backups.folder, true));
        } else if backups.exist() {
            result.deleted.push(owned_folder("backups", &backups.folder, false));
        }
        if !request.dry_run && result.left.is_empty() {
            std::fs::remove_dir_all(&stack.folder).map_err(machine(Outcome::PartlyChanged))?;
        }
        Ok(result)
    }

    async fn refresh_credentials(
        &self,
        _: Call,
        request: types::RefreshCredentialsRequest,
    ) -> Result<types::RefreshCredentialsResponse, RefreshCredentialsError> {
        let (stack, _) = self.open(request.envelope.as_ref(), request.plan.as_ref())?;
        check_workload(&stack, WORKLOAD)?;
        if let Some(unknown) = request.audiences.iter().find(|audience| *audience != WORKLOAD) {
            let message = format!("unknown audience `{unknown}`; the provider has credentials for `{WORKLOAD}`");
            return Err(NotFound::new(Outcome::NothingChanged, message).into());
        }
        let (site, expires_at) = (stack.site(), SystemTime::now() + CREDENTIAL_LIFETIME);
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
