//! The operations of the API.

use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use counterpart::server::{Call, Internal, Options, Service};
use counterpart_provisioner_protocol::types::Preference;
use provisioner::operations::{
    ApplyRequest, ApplyResponse, ApplyResult, GetOperationError, GetOperationRequest,
    GetOperationResult, InspectRequest, InspectResult, PlanRequest, PlanResponse, PlanResult,
};
use provisioner::server::Router;
use provisioner::types::{Accepted, OperationId};
use provisioner::version;

use crate::dynamic::{Dynamic, DynamicResource};
use crate::effect;
use crate::engine::{Answer, Engine, Job};
use crate::fingerprint::SavedFingerprints;
use crate::operations::Operations;
use crate::readiness::Readiness;
use crate::resource::Resource;
use crate::resource_type::{ResourceType, Step};

/// A provisioner: types of resources, and when their changes become operations.
pub struct Provisioner {
    types: Vec<Arc<dyn ResourceType>>,
    patience: Duration,
}

impl Default for Provisioner {
    fn default() -> Self {
        Self::new()
    }
}

impl Provisioner {
    /// A provisioner without types of resources.
    pub fn new() -> Self {
        Self { types: Vec::new(), patience: Duration::from_secs(5) }
    }

    /// Adds a type of resource.
    #[must_use]
    pub fn with(mut self, resource: impl Resource) -> Self {
        self.types.push(Arc::new(resource));
        self
    }

    /// Adds a type of resource that is named at run time.
    #[must_use]
    pub fn with_dynamic(mut self, resource: impl DynamicResource) -> Self {
        self.types.push(Arc::new(Dynamic(resource)));
        self
    }

    /// Sets the time after which a change set becomes an operation: the control plane then no
    /// longer waits for the response, and asks for the outcome later. The default is 5 seconds.
    /// With zero, every change set does.
    #[must_use]
    pub fn with_patience(self, patience: Duration) -> Self {
        Self { patience, ..self }
    }

    /// The checks of [`Resource::check_ready`], for the types that were added so far.
    pub fn readiness(&self) -> Readiness {
        Readiness(self.types.clone())
    }

    /// Continues unfinished operations, and returns the service. It can be served with
    /// [`ServerFlags`], or be called directly by a client in tests.
    ///
    /// [`ServerFlags`]: crate::ServerFlags
    pub async fn into_service(
        self,
        operations: Operations,
    ) -> Result<Service, counterpart_process::Failure> {
        let inspections = self.types.iter().map(|own| own.inspection_limit());
        let deadline = inspections
            .map(|limit| limit.saturating_add(Duration::from_secs(5)))
            .fold(self.patience + Duration::from_secs(25), Duration::max);

        let engine = Arc::new(Engine::new(self.types, self.patience, operations));
        engine.resume().await?;
        let mut options = Options::default();
        options.deadline = Some(deadline);
        Ok(Router { provisioner: Handlers(engine) }.into_service().with_options(options))
    }
}

impl fmt::Debug for Provisioner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list()
            .entries(self.types.iter().map(|own| format!("{}/{}", own.kind(), own.name())))
            .finish()
    }
}

struct Handlers(Arc<Engine>);

impl Handlers {
    async fn run(&self, job: Job) -> Result<Answer, Internal> {
        Ok(self.0.start(job).await.await?)
    }
}

fn accepted(id: counterpart::Uuid) -> Result<Accepted, Internal> {
    Ok(Accepted { operation_id: OperationId::new(id)? })
}

impl provisioner::server::Provisioner for Handlers {
    type Implements = version::V0_2_0;

    async fn plan(&self, call: Call, request: PlanRequest) -> PlanResult {
        let PlanRequest { body } = request;
        let mut job = Job::new(Step::Plan, body);
        job.states_effects = effect::prefers(&call, Preference::XEffect);
        Ok(match self.run(job).await? {
            Answer::Done(outcome) => PlanResponse::Ok(outcome),
            Answer::Accepted(id) => PlanResponse::Accepted(accepted(id)?),
        })
    }

    async fn apply(&self, call: Call, request: ApplyRequest) -> ApplyResult {
        let ApplyRequest { body } = request;
        let mut job = Job::new(Step::Apply, body);
        job.fingerprints = SavedFingerprints::from_call(&call);
        Ok(match self.run(job).await? {
            Answer::Done(outcome) => ApplyResponse::Ok(outcome),
            Answer::Accepted(id) => ApplyResponse::Accepted(accepted(id)?),
        })
    }

    async fn inspect(&self, call: Call, request: InspectRequest) -> InspectResult {
        let InspectRequest { body } = request;
        if effect::prefers(&call, Preference::XInspectionLimit)
            && let Some(outcome) = self.0.announce_limit(&body.resources)
        {
            return Ok(outcome);
        }
        Ok(self.0.inspect(body).await)
    }

    async fn get_operation(&self, _: Call, request: GetOperationRequest) -> GetOperationResult {
        let GetOperationRequest { operation_id } = request;
        let found = self.0.operation(operation_id.into_inner()).await;
        let outcome = found.map_err(|failure| failure.to_string())?;
        Ok(outcome.ok_or(GetOperationError::NotFound)?)
    }
}
