//! Checks of a provider's settings, and plans.

use counterpart_console::Failure;
use counterpart_yaml::{Problem, Severity};
use plugin::types::{PlanRequest, PlanResponse, StoredPlan, ValidateConfigRequest};
use serde_json::Value as Json;
use uuid::Uuid;

use crate::config::Environment;
use crate::host::Project;
use crate::session::Session;
use crate::stack::{call_context, is_intact};

impl Project {
    pub(crate) fn collect_secrets(&self, provider: &str, schema: &Json) {
        let targets = self.configuration.environments.iter().map(|environment| &environment.target);
        for target in targets.filter(|target| target.provider == provider) {
            target.collect_secrets(schema, &mut self.host.reporter.secrets());
        }
    }

    /// Returns all problems that the provider finds in the settings of an environment.
    pub(crate) async fn validate(
        &self,
        session: &Session<'_>,
        environment: &Environment,
    ) -> Result<Vec<Problem>, Failure> {
        let Environment { target, .. } = environment;
        let mut problems = target.check(&session.schema).map_err(|problem| {
            Failure::work(format!("provider `{}`: invalid configuration schema: {problem}", target.provider))
        })?;
        let runtime = runtime(session, environment).unwrap_or_else(|problem| {
            problems.push(problem);
            String::new()
        });
        let request = ValidateConfigRequest { target: Some(target.to_target()), runtime };
        let response = session.read(|| session.provider.validate_config(request.clone())).await?;
        for problem in response.problems.iter().map(|problem| target.problem(problem)) {
            // The schema often finds the same.
            if !problems.iter().any(|known| known.at == problem.at && known.severity == problem.severity) {
                problems.push(problem);
            }
        }
        problems.sort();
        Ok(problems)
    }

    /// Plans the stack of an environment, if its settings are valid. `present` must have passed [`require_same_provider`].
    pub(crate) async fn plan(
        &self,
        session: &Session<'_>,
        environment: &Environment,
        present: Option<&StoredPlan>,
    ) -> Result<(StoredPlan, PlanResponse), Failure> {
        let problems = self.validate(session, environment).await?;
        self.host.check(&problems)?;
        let request = PlanRequest {
            context: Some(call_context(Uuid::now_v7())),
            envelope: Some(environment.envelope.clone()),
            target: Some(environment.target.to_target()),
            application: Some(self.configuration.application.clone()),
            runtime: runtime(session, environment).unwrap_or_default(),
            allow_unsupported: environment.allow_uncertified_runtime,
            allow_expired_preview: false,
            prior_state: present.and_then(|plan| plan.state.clone()),
        };
        let mut response = session.read(|| session.provider.plan(request.clone())).await?;
        let warnings: Vec<Problem> =
            response.warnings.iter().map(|warning| environment.target.problem(warning)).collect();
        let new = warnings.into_iter().filter(|warning| !problems.contains(warning));
        self.host.check(&new.map(|warning| Problem { severity: Severity::Warning, ..warning }).collect::<Vec<_>>())?;
        let plan = response.plan.take().filter(|plan| {
            plan.provider_id == environment.target.provider
                && plan.envelope.as_ref() == Some(&environment.envelope)
                && plan.state.as_ref().is_none_or(is_intact)
        });
        let plan = plan.ok_or_else(|| {
            Failure::work(
                "the provider has returned a plan for another stack, or one with a damaged state; nothing was changed",
            )
        })?;
        Ok((plan, response))
    }
}

/// Refuses to plan a stack with another provider than its own, which would receive the secrets in the state.
pub(crate) fn require_same_provider(environment: &Environment, present: Option<&StoredPlan>) -> Result<(), Failure> {
    let selected = &environment.target.provider;
    let Some(plan) = present.filter(|plan| plan.provider_id != *selected) else { return Ok(()) };
    Err(Failure::usage(format!(
        "`{}` belongs to the provider `{}`, but the configuration selects `{selected}`; \
         first run `destroy` and `teardown --delete-backups`",
        environment.envelope.stack, plan.provider_id
    )))
}

/// The runtime that the environment selects, or the only one of the provider.
fn runtime(session: &Session<'_>, environment: &Environment) -> Result<String, Problem> {
    let runtimes: Vec<&str> =
        session.provider.description().runtimes.iter().map(|runtime| runtime.id.as_str()).collect();
    match (&environment.runtime, runtimes.as_slice()) {
        (None, []) => Ok(String::new()),
        (None, [only]) => Ok((*only).to_owned()),
        (Some(selected), runtimes) if runtimes.contains(&selected.as_str()) => Ok(selected.clone()),
        (_, runtimes) => {
            let Environment { name, target, .. } = environment;
            let message = format!(
                "the environment `{name}` must select a runtime of the provider `{}`: `{}`",
                target.provider,
                runtimes.join("`, `")
            );
            Err(Problem::error(environment.at, message))
        }
    }
}
