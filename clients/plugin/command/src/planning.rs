//! Checks of a provider's settings, and plans.

use std::path::Path;

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::extensions::encode_directory;
use counterpart_plugin_launcher::internal::HostRequest;
use counterpart_yaml::{Problem, Severity};
use plugin::types::{
    Envelope, PlanRequest, PlanResponse, PreviewOwnership, ProviderState, StateSupport, StoredPlan,
    Tier, ValidateConfigRequest,
};
use serde_json::Value as Json;
use sha2::{Digest, Sha256};

use crate::config::Environment;
use crate::host::Project;
use crate::session::Session;
use crate::stack::{is_intact, new_context};
use crate::store::record::Record;

/// What a plan begins with.
#[derive(Clone, Copy)]
pub(crate) struct Prior<'p> {
    pub(crate) record: Option<&'p Record>,
    /// A state file of the provider's tool, in place of the state in the record.
    pub(crate) native_state: Option<&'p [u8]>,
}

impl Project {
    pub(crate) fn collect_secrets(&self, provider: &str, schema: &Json) {
        let targets = self.configuration.environments.iter().map(|environment| &environment.target);
        for target in targets.filter(|target| target.provider == provider) {
            target.collect_secrets(self.folder(), schema, &mut self.host.reporter.secrets());
        }
    }

    /// The folder that paths in the configuration are relative to.
    pub(crate) fn folder(&self) -> &Path {
        self.host.file.parent().unwrap_or(Path::new(""))
    }

    /// Returns all problems in the settings of an environment, including variables and files that
    /// cannot be read.
    pub(crate) async fn validate(
        &self,
        session: &Session<'_>,
        environment: &Environment,
    ) -> Result<Vec<Problem>, Failure> {
        let mut problems =
            environment.target.resolve(self.folder(), &mut self.host.reporter.secrets());
        if problems.is_empty() {
            self.supply_values(session, &environment.envelope.stack).await?;
            let directory = encode_directory(self.folder());
            let directory = HostRequest::ConfigDirectory { value: &directory };
            problems = Self::ask_provider(session, environment, &[directory]).await?;
        } else {
            problems.extend(check_schema(session, environment)?);
        }
        problems.extend(uncertified_runtime(session, environment));
        // The provider or an error can have said the same.
        let look_alikes = environment.target.unexpanded_secrets(&session.schema);
        for problem in look_alikes.into_iter().chain(environment.warnings.iter().cloned()) {
            if !problems.iter().any(|it| it.at == problem.at && it.severity == Severity::Error) {
                problems.push(problem);
            }
        }
        problems.sort();
        Ok(problems)
    }

    /// Returns the problems for a stack as it was applied. It needs none of the variables and files
    /// that the settings refer to.
    pub(crate) async fn validate_without_secrets(
        &self,
        session: &Session<'_>,
        environment: &Environment,
    ) -> Result<Vec<Problem>, Failure> {
        if environment.target.has_references() {
            return check_schema(session, environment);
        }
        Self::ask_provider(session, environment, &[HostRequest::AsApplied]).await
    }

    /// Returns the problems that the schema and the provider find.
    async fn ask_provider(
        session: &Session<'_>,
        environment: &Environment,
        extensions: &[HostRequest<'_>],
    ) -> Result<Vec<Problem>, Failure> {
        let Environment { target, .. } = environment;
        let mut problems = check_schema(session, environment)?;
        let runtime = runtime(session, environment).unwrap_or_else(|problem| {
            problems.push(problem);
            String::new()
        });
        let request = ValidateConfigRequest { target: Some(target.to_target()), runtime };
        let client = session.client_for(extensions, session.read_timeout());
        let response = session.read(|| client.validate_config(request.clone())).await?;
        for problem in response.problems.iter().map(|problem| target.problem(problem)) {
            // The schema often finds the same.
            if !problems
                .iter()
                .any(|known| known.at == problem.at && known.severity == problem.severity)
            {
                problems.push(problem);
            }
        }
        problems.sort();
        Ok(problems)
    }

    /// Plans the stack of an environment, if its settings are valid and the provider can read its
    /// present state.
    pub(crate) async fn plan(
        &self,
        session: &Session<'_>,
        environment: &Environment,
        record: Option<&Record>,
    ) -> Result<(StoredPlan, PlanResponse), Failure> {
        self.plan_from(session, environment, Prior { record, native_state: None }).await
    }

    pub(crate) async fn plan_from(
        &self,
        session: &Session<'_>,
        environment: &Environment,
        Prior { record, native_state }: Prior<'_>,
    ) -> Result<(StoredPlan, PlanResponse), Failure> {
        let present = record.map(|record| &record.plan);
        require_readable_state(session, present)?;
        let problems = self.validate(session, environment).await?;
        self.host.check(&problems)?;

        let native = native_state.map(|file| ProviderState {
            content: file.to_vec(),
            format: 0,
            sha256: Sha256::digest(file).to_vec(),
        });
        let directory = encode_directory(self.folder());
        let mut metadata = vec![HostRequest::ConfigDirectory { value: &directory }];
        metadata.extend(native_state.map(|_| HostRequest::NativeState));
        let client = session.client_for(&metadata, None);
        let request = PlanRequest {
            context: Some(new_context()),
            envelope: Some(planned_envelope(session, environment, record)),
            target: Some(environment.target.to_target()),
            application: Some(self.configuration.application.clone()),
            runtime: runtime(session, environment).unwrap_or_default(),
            allow_unsupported: environment.allow_uncertified_runtime,
            allow_expired_preview: environment.allow_expired_preview,
            prior_state: native.or_else(|| present.and_then(|plan| plan.state.clone())),
        };
        let mut response = session.read(|| client.plan(request.clone())).await?;
        let warnings: Vec<Problem> =
            response.warnings.iter().map(|warning| environment.target.problem(warning)).collect();
        let new = warnings.into_iter().filter(|warning| !problems.contains(warning));
        self.host.check(
            &new.map(|warning| Problem { severity: Severity::Warning, ..warning })
                .collect::<Vec<_>>(),
        )?;
        let plan = checked_plan(response.plan.take(), &request, &environment.target.provider)?;
        // A provider that lists no runtimes tells their tier only now.
        if matches!(plan.tier(), Tier::Experimental | Tier::Community)
            && !environment.allow_uncertified_runtime
        {
            self.host.check(&[uncertified(environment, &plan.runtime)])?;
        }
        Ok((plan, response))
    }
}

/// Returns the plan of a response, if it is the one that was requested.
pub(crate) fn checked_plan(
    plan: Option<StoredPlan>,
    request: &PlanRequest,
    provider: &str,
) -> Result<StoredPlan, Failure> {
    let plan = plan.filter(|plan| {
        plan.provider_id == provider
            && plan.envelope == request.envelope
            && plan.state.as_ref().is_none_or(is_intact)
    });
    plan.ok_or_else(|| {
        Failure::work(
            "the provider returned a plan for another stack, or a plan with a damaged state; \
             nothing was changed",
        )
    })
}

/// The ownership after an `apply`. Its generation increases with each change of the owner.
pub(crate) fn planned_ownership(
    environment: &Environment,
    record: Option<&Record>,
) -> Option<PreviewOwnership> {
    let present = record.and_then(Record::ownership).cloned().unwrap_or_default();
    let generation =
        present.generation.saturating_add(u64::from(present.owner != environment.owner));
    let owner = environment.owner.clone();
    let change_reference = environment.change_reference.clone();
    (generation > 0).then_some(PreviewOwnership { owner, generation, change_reference })
}

/// Refuses to plan a stack with another provider than its own, which would receive the secrets in
/// the state.
pub(crate) fn require_same_provider(
    environment: &Environment,
    present: Option<&StoredPlan>,
) -> Result<(), Failure> {
    let selected = &environment.target.provider;
    let Some(plan) = present.filter(|plan| plan.provider_id != *selected) else { return Ok(()) };
    Err(Failure::usage(format!(
        "`{}` belongs to the provider `{}`, but the configuration selects `{selected}`; run \
         `destroy` and `teardown --delete-backups` first",
        environment.envelope.stack, plan.provider_id
    )))
}

/// Refuses to pass a stored plan to a provider that has not made it, or that would misread the
/// format of its state.
pub(crate) fn require_readable_state(
    session: &Session<'_>,
    plan: Option<&StoredPlan>,
) -> Result<(), Failure> {
    let Some(plan) = plan else { return Ok(()) };
    let description = session.provider.description();
    let provider = &description.provider_id;
    let version = &description.provider_version;
    let stack = plan.envelope.as_ref().map_or("", |envelope| &envelope.stack);
    if plan.provider_id != *provider {
        let owner = &plan.provider_id;
        return Err(Failure::work(format!(
            "`{stack}` belongs to the provider `{owner}`, not to `{provider}`"
        )));
    }
    // Zero is what Protobuf reads if a provider does not number its formats.
    let format = plan.state.as_ref().map_or(0, |state| state.format);
    let StateSupport { writes, reads_from } = description.state.unwrap_or_default();
    if format == 0 || writes == 0 || (reads_from..=writes).contains(&format) {
        return Ok(());
    }
    let release = if format > writes {
        "a newer release"
    } else {
        "an older release, and run `apply` with it"
    };
    Err(Failure::work(format!(
        "the state of `{stack}` uses format {format}, but the provider `{provider}` {version} \
         only reads formats {reads_from} to {writes}, so nothing was changed; install {release} \
         (the stack was planned with {})",
        plan.provider_version
    )))
}

/// The envelope of the file, with the protection of the state unless the file ends it.
fn planned_envelope(
    session: &Session<'_>,
    environment: &Environment,
    record: Option<&Record>,
) -> Envelope {
    let mut envelope = environment.envelope.clone();
    if envelope.protected || !record.is_some_and(|record| record.facts.is_protected) {
        return envelope;
    }
    let stack = &envelope.stack;
    if environment.ends_protection {
        session.reporter.note(&format!("warning: `apply` will unprotect `{stack}`"));
    } else {
        session.reporter.note(&format!(
            "warning: `{stack}` is still protected, although the configuration doesn't set \
             `protected: true`; set `protected: false` to unprotect it"
        ));
        envelope.protected = true;
    }
    envelope
}

fn check_schema(session: &Session<'_>, environment: &Environment) -> Result<Vec<Problem>, Failure> {
    let Environment { target, .. } = environment;
    target.check(&session.schema).map_err(|problem| {
        Failure::work(format!(
            "provider `{}`: invalid configuration schema: {problem}",
            target.provider
        ))
    })
}

fn uncertified_runtime(session: &Session<'_>, environment: &Environment) -> Option<Problem> {
    let selected =
        runtime(session, environment).ok().filter(|_| !environment.allow_uncertified_runtime)?;
    let found =
        session.provider.description().runtimes.iter().find(|runtime| runtime.id == selected)?;
    (found.tier() != Tier::Certified).then(|| uncertified(environment, &selected))
}

fn uncertified(environment: &Environment, runtime: &str) -> Problem {
    let Environment { name, target, .. } = environment;
    let message = format!(
        "the provider `{}` does not certify the runtime `{runtime}`; to use it anyway, set \
         `allow_uncertified_runtime: true` in the environment `{name}`",
        target.provider
    );
    Problem::error(environment.at, message)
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
                "the environment `{name}` must select one of the `{}` provider's runtimes: `{}`",
                target.provider,
                runtimes.join("`, `")
            );
            Err(Problem::error(environment.at, message))
        }
    }
}
