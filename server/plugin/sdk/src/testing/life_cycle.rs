//! A test that every provider should pass: one stack from its plan to its teardown.

use counterpart_grpc::{CallError, EventMessage, EventStream, Method, MethodError};
use plugin::method;
use plugin::operations::ApplyError;
use plugin::types::exec_input::Input;
use plugin::types::{
    self, DataClass, Envelope, Health, ProviderState, StoredPlan, output, redacted_output,
};

use super::TestPlugin;
use crate::settings::is_error;

/// The name of the stack in all tests.
const STACK: &str = "example.test";

/// Values that are valid for a provider. Those of unsupported operations can be empty.
#[derive(Debug, Clone, Copy, Default)]
pub struct Sample<'s> {
    /// The provider's block of the configuration, as JSON.
    pub settings: &'s str,
    /// A command for `Exec` that succeeds.
    pub command: &'s [&'s str],
    /// An audience for `RefreshCredentials`.
    pub audience: &'s str,
}

impl TestPlugin {
    /// Plans the stack `example.test` on the provider's first runtime, and returns the request that
    /// applies the plan.
    pub async fn plan_stack(&self, settings: &str) -> types::StackRequest {
        let runtime = self.description().await.runtimes.into_iter().next().unwrap_or_default().id;
        let target = Some(types::TargetBlock {
            media_type: "application/json".to_owned(),
            content: settings.into(),
        });
        let request =
            types::ValidateConfigRequest { target: target.clone(), runtime: runtime.clone() };
        let problems = success(self.validate_config(request).await).problems;
        assert!(!problems.iter().any(is_error), "the settings are invalid: {problems:?}");
        let project = "example".to_owned();
        let environment = "test".to_owned();
        let envelope =
            Some(Envelope { project, environment, stack: STACK.to_owned(), ..Envelope::default() });
        let request =
            types::PlanRequest { target, runtime, allow_unsupported: true, ..Default::default() };
        let plan =
            success(self.plan(types::PlanRequest { envelope: envelope.clone(), ..request }).await)
                .plan;
        assert_eq!(
            plan.as_ref().map(|plan| &plan.envelope),
            Some(&envelope),
            "the plan must repeat the envelope"
        );
        types::StackRequest { envelope, plan, ..Default::default() }
    }

    /// Creates the stack `example.test`, calls every operation on it, and deletes it.
    ///
    /// Logs, commands, credentials and backups are skipped if the provider does not offer them. If
    /// the test fails, the stack is not deleted.
    pub async fn check_life_cycle(&self, sample: Sample<'_>) {
        let offered = self.description().await.operations;
        let offers =
            |method: &Method| offered.iter().any(|offered| offered.name == method.operation);
        let mut stack = Stack { plugin: self, request: self.plan_stack(sample.settings).await };
        Box::pin(stack.check_foreign_plan()).await;
        Box::pin(stack.create()).await;
        Box::pin(stack.check_outputs()).await;
        if offers(&method::LOGS) {
            Box::pin(stack.check_logs()).await;
        }
        if offers(&method::EXEC) {
            stack.check_command(sample.command).await;
        }
        if offers(&method::REFRESH_CREDENTIALS) {
            Box::pin(stack.check_credentials(sample.audience)).await;
        }
        if offers(&method::BACKUP) && offers(&method::RESTORE) {
            Box::pin(stack.check_backup()).await;
        }
        Box::pin(stack.delete()).await;
    }

    async fn description(&self) -> types::DescribeResponse {
        success(self.describe(types::DescribeRequest::default()).await)
    }
}

struct Stack<'p> {
    plugin: &'p TestPlugin,
    request: types::StackRequest,
}

impl Stack<'_> {
    fn parts(&self) -> (Option<Envelope>, Option<StoredPlan>) {
        (self.request.envelope.clone(), self.request.plan.clone())
    }

    fn store(&mut self, state: Option<ProviderState>) {
        let plan = self.request.plan.get_or_insert_default();
        plan.state = state.or(plan.state.take());
    }

    async fn is_healthy(&self) -> bool {
        let (envelope, plan) = self.parts();
        let status = self.plugin.status(types::StatusRequest { envelope, plan }).await;
        status.is_ok_and(|status| status.overall() == Health::Healthy)
    }

    async fn check_foreign_plan(&self) {
        let mut request = self.request.clone();
        request.envelope.get_or_insert_default().stack.push_str("-other");
        let result = async { self.plugin.apply(request).await?.done().await }.await;
        let is_rejected = matches!(result, Err(CallError::Problem(ApplyError::Integrity(_))));
        assert!(is_rejected, "the plan of another stack must fail with INTEGRITY: {result:?}");
    }

    async fn create(&mut self) {
        let preview = done(self.plugin.preview(self.request.clone()).await).await;
        assert!(!self.is_healthy().await, "the stack must not exist before `apply`");
        let applied = done(self.plugin.apply(self.request.clone()).await).await;
        assert_eq!(applied.counts, preview.counts, "`apply` must do what `preview` has announced");
        self.store(applied.state);
        let again = done(self.plugin.apply(self.request.clone()).await).await;
        let changes = types::ChangeCounts { same: 0, ..again.counts.unwrap_or_default() };
        assert_eq!(changes, types::ChangeCounts::default(), "a second `apply` must change nothing");
        self.store(again.state);
        self.store(done(self.plugin.refresh(self.request.clone()).await).await.state);
        assert!(self.is_healthy().await, "the stack must be healthy after `apply`");
    }

    async fn check_outputs(&self) {
        let (envelope, plan) = self.parts();
        let request = types::OutputsRequest { envelope, plan, keys: Vec::new() };
        let mut redacted = success(self.plugin.redacted_outputs(request.clone()).await).outputs;
        for (key, full) in success(self.plugin.outputs(request).await).outputs {
            let shown = redacted.remove(&key).unwrap_or_default().value;
            let is_secret = matches!(full.value, Some(output::Value::Secret(_)));
            let is_hidden = matches!(shown, Some(redacted_output::Value::Redacted(_)));
            assert_eq!(
                is_hidden, is_secret,
                "`{key}` must be redacted if and only if it is secret"
            );
        }
    }

    async fn check_logs(&self) {
        let (envelope, plan) = self.parts();
        let request = types::LogsRequest { envelope, plan, limit: 1, ..Default::default() };
        assert!(
            done(self.plugin.logs(request).await).await.returned <= 1,
            "`logs` must observe the limit"
        );
    }

    async fn check_command(&self, command: &[&str]) {
        let (envelope, plan) = self.parts();
        let command = command.iter().map(ToString::to_string).collect();
        let start =
            Input::Start(types::ExecStart { envelope, plan, command, ..Default::default() });
        let input =
            [start, Input::StdinClosed(true)].map(|input| types::ExecInput { input: Some(input) });
        let ended = done(self.plugin.exec(tokio_stream::iter(Vec::from(input))).await).await;
        assert_eq!(ended.exit_code, 0, "the command must succeed");
    }

    async fn check_credentials(&self, audience: &str) {
        let (envelope, plan) = self.parts();
        let request = types::RefreshCredentialsRequest {
            envelope,
            plan,
            audiences: vec![audience.to_owned()],
        };
        let credentials = success(self.plugin.refresh_credentials(request).await).credentials;
        let is_issued =
            credentials.iter().any(|found| found.audience == audience && found.secret.is_some());
        assert!(is_issued, "expected a credential for `{audience}`");
    }

    async fn check_backup(&mut self) {
        let (envelope, plan) = self.parts();
        let classes = vec![DataClass::Database.into()];
        let request = types::BackupRequest { envelope, plan, classes, ..Default::default() };
        let items = done(self.plugin.backup(request).await).await.items;
        assert!(!items.is_empty(), "expected a backup of the database");
        let (envelope, plan) = self.parts();
        let backup_ids = items.into_iter().map(|item| item.id).collect();
        let request = types::RestoreRequest { envelope, plan, backup_ids, ..Default::default() };
        self.store(done(self.plugin.restore(request).await).await.state);
        assert!(self.is_healthy().await, "the stack must be healthy after `restore`");
    }

    async fn delete(&mut self) {
        self.store(done(self.plugin.destroy(self.request.clone()).await).await.state);
        assert!(!self.is_healthy().await, "the stack must not be healthy after `destroy`");
        let request = types::TeardownRequest {
            marker: STACK.to_owned(),
            delete_backups: true,
            ..Default::default()
        };
        assert_eq!(
            done(self.plugin.teardown(request).await).await.left,
            [],
            "`teardown` must leave nothing"
        );
    }
}

fn success<T, E: MethodError>(result: Result<T, CallError<E>>) -> T {
    result.unwrap_or_else(|error| panic!("{error}: {error:?}"))
}

async fn done<V: EventMessage, E: MethodError>(
    call: Result<EventStream<V, E>, CallError<E>>,
) -> V::Done {
    success(success(call).done().await)
}
