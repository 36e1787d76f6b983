//! Runs around every handler of a provider: removes secrets from its error, and gives it time to
//! clean up.

use std::sync::Arc;

use counterpart_grpc::{Call, ErrorDetail, Method, MethodError, Receiver};
use plugin::server::Provider;
use plugin::{events, operations, types};
use tokio::sync::oneshot;
use tracing::Instrument;

use crate::checkpoint::Change;
use crate::profile::support;
use crate::secret::redacted;
use crate::shutdown::Shutdown;

pub(crate) struct Supervisor<P> {
    pub(crate) provider: Arc<P>,
    /// Operations of other services, which `Describe` lists too.
    additions: &'static [&'static Method],
    shutdown: Shutdown,
}

impl<P> Supervisor<P> {
    pub(crate) fn new(
        provider: P,
        additions: &'static [&'static Method],
        shutdown: &Shutdown,
    ) -> Self {
        Self { provider: Arc::new(provider), additions, shutdown: shutdown.clone() }
    }

    /// Runs a handler in a task of its own, which delays the end of the plugin.
    ///
    /// The runtime drops this future ten seconds after a cancellation. The task goes on as long as
    /// the host waits for it.
    pub(crate) async fn run<T, E>(
        &self,
        handler: impl Future<Output = Result<T, E>> + Send + 'static,
    ) -> Result<T, E>
    where
        T: Send + 'static,
        E: MethodError<Detail = types::OperationError>,
    {
        let delay = self.shutdown.delay();
        let shutdown = self.shutdown.clone();
        let (_alive, dropped) = oneshot::channel::<()>();
        let task = async move {
            let _delay = delay;
            let abandoned = async {
                let _ = dropped.await;
                shutdown.unattended().await;
            };
            tokio::select! {
                result = handler => Some(result),
                () = abandoned => None,
            }
        };
        match tokio::spawn(task.in_current_span()).await {
            Ok(Some(result)) => result.map_err(without_secrets),
            Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
            // The process is ending, and this future is about to be dropped.
            Ok(None) | Err(_) => std::future::pending().await,
        }
    }
}

/// `checkpoints in FIELD` marks operations that return a state, and names the context in their
/// request.
macro_rules! supervise {
    ($(
        $handler:ident($request:ty $(, $events:ident: $sender:ident)?) -> $response:ident, $error:ident
        $(, checkpoints in $context:ident)?;
    )*) => {
        $(async fn $handler(
            &self,
            call: Call,
            request: $request
            $(, $events: events::$sender)?
        ) -> Result<types::$response, operations::$error> {
            let provider = Arc::clone(&self.provider);
            let handler = async move {
                $(let _change = Change::begin(&call, request.$context.as_ref());)?
                provider.$handler(call, request $(, $events)?).await
            };
            self.run(Box::pin(handler)).await
        })*
    };
}

impl<P: Provider> Provider for Supervisor<P> {
    type Implements = P::Implements;

    async fn describe(
        &self,
        call: Call,
        request: types::DescribeRequest,
    ) -> Result<types::DescribeResponse, operations::DescribeError> {
        let provider = Arc::clone(&self.provider);
        let mut description =
            self.run(Box::pin(async move { provider.describe(call, request).await })).await?;
        description.operations.extend(self.additions.iter().map(|method| support(method)));
        Ok(description)
    }

    supervise! {
        validate_config(types::ValidateConfigRequest) -> ValidateConfigResponse, ValidateConfigError;
        plan(types::PlanRequest) -> PlanResponse, PlanError;
        preview(types::StackRequest, events: PreviewEventSender) -> ChangeReport, PreviewError;
        apply(types::StackRequest, events: ApplyEventSender) -> StackResult, ApplyError, checkpoints in context;
        destroy(types::StackRequest, events: DestroyEventSender)
            -> StackResult, DestroyError, checkpoints in context;
        refresh(types::StackRequest, events: RefreshEventSender)
            -> StackResult, RefreshError, checkpoints in context;
        outputs(types::OutputsRequest) -> OutputsResponse, OutputsError;
        redacted_outputs(types::OutputsRequest) -> RedactedOutputsResponse, RedactedOutputsError;
        status(types::StatusRequest) -> StatusResponse, StatusError;
        logs(types::LogsRequest, events: LogsEventSender) -> LogsDone, LogsError;
        exec(Receiver<types::ExecInput>, events: ExecEventSender) -> ExecDone, ExecError;
        backup(types::BackupRequest, events: BackupEventSender) -> BackupResult, BackupError;
        restore(types::RestoreRequest, events: RestoreEventSender)
            -> RestoreResult, RestoreError, checkpoints in context;
        teardown(types::TeardownRequest, events: TeardownEventSender) -> TeardownResult, TeardownError;
        refresh_credentials(types::RefreshCredentialsRequest) -> RefreshCredentialsResponse, RefreshCredentialsError;
    }
}

fn without_secrets<E: MethodError<Detail = types::OperationError>>(error: E) -> E {
    let code = error.code();
    let mut detail = error.into_detail();
    let problems = detail.problems.iter_mut().map(|problem| &mut problem.message);
    for text in problems.chain(&mut detail.recent_log).chain([&mut detail.message]) {
        *text = redacted(text);
    }
    let error = detail.take_fields().and_then(|fields| E::from_detail(code, fields, detail));
    error.expect("code and outcome are those of a valid error")
}
