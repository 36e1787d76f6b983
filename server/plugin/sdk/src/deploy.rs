//! The optional operation `deploy-app-phase`: steps of a deployment, such as a migration.
//!
//! ```
//! use counterpart_plugin_sdk::deploy::{Deploy, Phase, PhaseError, PhaseEventSender};
//! use counterpart_plugin_sdk::event::Steps;
//! use counterpart_plugin_sdk::types::{Started, progress::Action};
//! use counterpart_plugin_sdk::Call;
//!
//! /// `main` passes it to `Services::with_deploy`.
//! struct Phases;
//!
//! impl Deploy for Phases {
//!     async fn deploy_app_phase(&self, _: Call, phase: Phase, events: PhaseEventSender) -> Result<(), PhaseError> {
//!         let mut steps = Steps::start(events, Started::default(), 1).await?;
//!         Ok(steps.next(Action::Update, "web", &phase.name).await?)
//!     }
//! }
//! ```

use std::fmt;
use std::sync::Arc;

use counterpart_grpc::{Call, ErrorDetail, Interrupted, MethodError};
use counterpart_plugin_protocol::transcode;
use plugin::types::{CallContext, Envelope, LogLine, Progress, Started, StoredPlan};
pub use plugin_deploy::events::DeployAppPhaseEventSender as PhaseEventSender;
pub use plugin_deploy::operations::DeployAppPhaseError;
use plugin_deploy::{server, types as wire};

use crate::event::StepSender;
use crate::supervisor::Supervisor;

/// A phase has the error codes of `Exec`, so its handler uses the same [problems](crate::problem)
/// as all others.
pub type PhaseError = plugin::operations::ExecError;

/// Runs phases next to a provider. Pass it to
/// [`Services::with_deploy`](crate::Services::with_deploy).
pub trait Deploy: Send + Sync + 'static {
    /// Runs one phase. Call [`Profile::open`](crate::Profile::open) first, and return `NotFound`
    /// for an unknown name.
    ///
    /// A phase cannot change the state of the stack, so it has no checkpoints.
    fn deploy_app_phase(
        &self,
        call: Call,
        phase: Phase,
        events: PhaseEventSender,
    ) -> impl Future<Output = Result<(), PhaseError>> + Send;
}

/// Request of `DeployAppPhase`.
#[derive(Clone, Default)]
#[non_exhaustive]
pub struct Phase {
    /// Identifies the call.
    pub context: Option<CallContext>,
    /// Envelope of the stack.
    pub envelope: Option<Envelope>,
    /// The plan that was applied last.
    pub plan: Option<StoredPlan>,
    /// The provider decides which names exist.
    pub name: String,
    /// The bytes that the user has passed, unchecked. They can contain secrets.
    pub inputs: Vec<u8>,
}

impl fmt::Debug for Phase {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Phase").field("name", &self.name).finish_non_exhaustive()
    }
}

impl<D: Deploy> server::Deploy for Supervisor<D> {
    async fn deploy_app_phase(
        &self,
        call: Call,
        request: wire::DeployAppPhaseRequest,
        events: PhaseEventSender,
    ) -> Result<wire::DeployAppPhaseResult, DeployAppPhaseError> {
        let phase = Phase {
            context: request.context.as_ref().map(transcode),
            envelope: request.envelope.as_ref().map(transcode),
            plan: request.plan.as_ref().map(transcode),
            name: request.phase,
            inputs: request.inputs,
        };
        let phases = Arc::clone(&self.provider);
        let handler = async move { Deploy::deploy_app_phase(&*phases, call, phase, events).await };
        self.run(Box::pin(handler)).await.map_err(to_wire)?;
        Ok(wire::DeployAppPhaseResult {})
    }
}

impl StepSender for PhaseEventSender {
    fn started(&self, started: Started) -> impl Future<Output = Result<(), Interrupted>> + Send {
        PhaseEventSender::started(self, transcode::<wire::Started>(&started))
    }

    fn progress(&self, progress: Progress) -> impl Future<Output = Result<(), Interrupted>> + Send {
        PhaseEventSender::progress(self, transcode::<wire::Progress>(&progress))
    }

    fn log(&self, line: LogLine) -> impl Future<Output = Result<(), Interrupted>> + Send {
        PhaseEventSender::log(self, transcode::<wire::LogLine>(&line))
    }
}

fn to_wire(error: PhaseError) -> DeployAppPhaseError {
    let code = error.code();
    let mut detail: wire::OperationError = transcode(&error.into_detail());
    let error = detail
        .take_fields()
        .and_then(|fields| DeployAppPhaseError::from_detail(code, fields, detail));
    error.expect("both operations have the same codes")
}
