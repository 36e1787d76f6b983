//! Runs around every handler of a provider: removes secrets from its error, and delays the plugin's end while it runs.

use counterpart_grpc::{Call, ErrorDetail, MethodError, Receiver};
use plugin::server::Provider;
use plugin::{events, operations, types};

use crate::secret::redacted;
use crate::shutdown::Shutdown;

pub(crate) struct Supervisor<P> {
    pub(crate) provider: P,
    pub(crate) shutdown: Shutdown,
}

macro_rules! supervise {
    ($($handler:ident($request:ty $(, $events:ident: $sender:ident)?) -> $response:ident, $error:ident;)*) => {
        $(async fn $handler(
            &self,
            call: Call,
            request: $request
            $(, $events: events::$sender)?
        ) -> Result<types::$response, operations::$error> {
            let _delay = self.shutdown.delay();
            self.provider.$handler(call, request $(, $events)?).await.map_err(without_secrets)
        })*
    };
}

impl<P: Provider> Provider for Supervisor<P> {
    type Implements = P::Implements;

    supervise! {
        describe(types::DescribeRequest) -> DescribeResponse, DescribeError;
        validate_config(types::ValidateConfigRequest) -> ValidateConfigResponse, ValidateConfigError;
        plan(types::PlanRequest) -> PlanResponse, PlanError;
        preview(types::StackRequest, events: PreviewEventSender) -> ChangeReport, PreviewError;
        apply(types::StackRequest, events: ApplyEventSender) -> StackResult, ApplyError;
        destroy(types::StackRequest, events: DestroyEventSender) -> StackResult, DestroyError;
        refresh(types::StackRequest, events: RefreshEventSender) -> StackResult, RefreshError;
        outputs(types::OutputsRequest) -> OutputsResponse, OutputsError;
        redacted_outputs(types::OutputsRequest) -> RedactedOutputsResponse, RedactedOutputsError;
        status(types::StatusRequest) -> StatusResponse, StatusError;
        logs(types::LogsRequest, events: LogsEventSender) -> LogsDone, LogsError;
        exec(Receiver<types::ExecInput>, events: ExecEventSender) -> ExecDone, ExecError;
        backup(types::BackupRequest, events: BackupEventSender) -> BackupResult, BackupError;
        restore(types::RestoreRequest, events: RestoreEventSender) -> RestoreResult, RestoreError;
        teardown(types::TeardownRequest, events: TeardownEventSender) -> TeardownResult, TeardownError;
        refresh_credentials(types::RefreshCredentialsRequest) -> RefreshCredentialsResponse, RefreshCredentialsError;
    }
}

fn without_secrets<E: MethodError<Detail = types::OperationError>>(error: E) -> E {
    let code = error.code();
    let mut detail = error.into_detail();
    let problems = detail.problems.iter_mut().map(|problem| &mut problem.message);
    for text in problems.chain(&mut detail.recent_log).chain([&mut detail.message, &mut detail.reference]) {
        *text = redacted(text);
    }
    let error = detail.take_fields().and_then(|fields| E::from_detail(code, fields, detail));
    error.expect("code and outcome are those of a valid error")
}
