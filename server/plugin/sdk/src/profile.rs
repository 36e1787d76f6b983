//! The description of a provider, and its plans.

use counterpart_grpc::{Method, Outcome};
use plugin::method;
use plugin::operations::PlanError;
use plugin::problem::{Compatibility, Integrity};
use plugin::types::{
    CallContext, ConfigSchema, DescribeRequest, DescribeResponse, Envelope, OperationSupport,
    OutputDescriptor, PlanRequest, Runtime, Started, StoredPlan, Tier, Version,
};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use crate::event::now;
use crate::output::Declaration;
use crate::state::State;

/// Major version of the provider contract.
const PROTOCOL_MAJOR: u32 = counterpart_plugin_protocol::PROTOCOL_VERSION;

/// Everything that hosts know about a provider before they use it.
#[derive(Debug, Clone)]
pub struct Profile {
    /// The id, such as `my-cloud`: lower-case letters, digits and hyphens, beginning with a letter.
    pub id: &'static str,
    /// The version, usually `env!("CARGO_PKG_VERSION")`.
    pub version: &'static str,
    /// Runtimes for applications, with the quality of their support.
    pub runtimes: &'static [(&'static str, Tier)],
    /// The JSON schema of the provider's block of the configuration.
    pub settings_schema: &'static str,
    /// Outputs that a stack can have.
    pub outputs: &'static [Declaration],
    /// Optional features, such as `logs.follow`.
    pub capabilities: &'static [&'static str],
    /// Operations that are not offered, such as `&method::EXEC`. Hosts refuse the commands that
    /// need them.
    pub unsupported: &'static [&'static Method],
}

impl Profile {
    /// The response to `Describe`. `S` is the type of the provider's states.
    pub fn describe<S: State>(
        &self,
        request: &DescribeRequest,
    ) -> Result<DescribeResponse, Compatibility> {
        if let Some(host) = &request.host_protocol
            && host.major != PROTOCOL_MAJOR
        {
            let message = format!(
                "provider `{}` {} supports version {PROTOCOL_MAJOR} of the protocol, but the host \
                 has version {}",
                self.id, self.version, host.major
            );
            return Err(Compatibility::new(Outcome::NothingChanged, message));
        }
        let is_offered = |name| self.unsupported.iter().all(|method| method.operation != name);
        let operations = method::METHODS.iter().filter(|method| is_offered(method.operation));
        let outputs = self.outputs.iter().map(|&Declaration { key, secret, description }| {
            OutputDescriptor { key: key.to_owned(), secret, description: description.to_owned() }
        });
        Ok(DescribeResponse {
            protocol: Some(Version { major: PROTOCOL_MAJOR, minor: 0 }),
            provider_id: self.id.to_owned(),
            provider_version: self.version.to_owned(),
            operations: operations.map(|method| support(method)).collect(),
            runtimes: self
                .runtimes
                .iter()
                .map(|(id, tier)| Runtime { id: (*id).to_owned(), tier: (*tier).into() })
                .collect(),
            config_schema: Some(ConfigSchema {
                media_type: "application/schema+json".to_owned(),
                document: self.settings_schema.into(),
                sha256: Sha256::digest(self.settings_schema).to_vec(),
            }),
            outputs: outputs.collect(),
            state: Some(S::support()),
            capabilities: self.capabilities.iter().map(ToString::to_string).collect(),
        })
    }

    /// Makes a plan for the stack of a request. It contains the state that the following operations
    /// need.
    pub fn plan<S: State>(&self, request: PlanRequest, state: &S) -> Result<StoredPlan, PlanError> {
        let tier = self.tier(&request)?;
        Ok(StoredPlan {
            plan_id: Uuid::new_v4().to_string(),
            provider_id: self.id.to_owned(),
            provider_version: self.version.to_owned(),
            runtime: request.runtime,
            tier: tier.into(),
            envelope: request.envelope,
            image: request.application.unwrap_or_default().image,
            state: Some(state.store()?),
            created_at: now(),
        })
    }

    fn tier(&self, request: &PlanRequest) -> Result<Tier, Compatibility> {
        let rejected = |message| Err(Compatibility::new(Outcome::NothingChanged, message));
        let name = &request.runtime;
        match self.runtimes.iter().find(|(id, _)| id == name) {
            Some((_, tier)) if *tier == Tier::Certified || request.allow_unsupported => Ok(*tier),
            Some(_) => rejected(format!(
                "the runtime `{name}` is not certified, and the request does not allow others"
            )),
            None => {
                let known: Vec<String> =
                    self.runtimes.iter().map(|(id, _)| format!("`{id}`")).collect();
                rejected(format!(
                    "unknown runtime `{name}`; provider `{}` supports {}",
                    self.id,
                    known.join(", ")
                ))
            }
        }
    }

    /// Returns the state in a plan, after checking that this provider has made the plan for this
    /// very stack.
    ///
    /// Call it first in every operation that gets a plan.
    pub fn open<S: State>(
        &self,
        envelope: Option<&Envelope>,
        plan: Option<&StoredPlan>,
    ) -> Result<S, Integrity> {
        let rejected = |message: &str| Err(Integrity::new(Outcome::NothingChanged, message));
        match plan {
            None => rejected("the request has no plan"),
            Some(plan) if plan.provider_id != self.id => {
                rejected("the plan was made by another provider")
            }
            Some(plan) if envelope.is_none() || envelope != plan.envelope.as_ref() => rejected(
                "the plan was made for another stack, or for other settings of this stack; plan \
                 again",
            ),
            Some(plan) => S::load(plan.state.as_ref()),
        }
    }

    /// The first event of an operation.
    pub fn started(&self, context: Option<&CallContext>) -> Started {
        let operation_id = context.map_or_default(|context| context.operation_id.clone());
        Started { at: now(), operation_id, provider_version: self.version.to_owned() }
    }
}

/// The entry of an operation in the description.
pub(crate) fn support(method: &Method) -> OperationSupport {
    let (major, minor) = method.version;
    OperationSupport { name: method.operation.to_owned(), version: Some(Version { major, minor }) }
}
