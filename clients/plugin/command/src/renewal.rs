//! Credentials that were renewed since the last `apply`.
//!
//! A provider receives settings only with `Plan`, and keeps them in its opaque state. So the host
//! plans again with the settings that were *applied*, in which only the values of `!env` and
//! `!file` are the present ones.
//!
//! Such a value need not be a credential. It can be a new password that only `apply` may set, so
//! the stored plan is used for as long as the provider can work with it. It can also name another
//! account or database, which `destroy` must not reach, so only settings with the name of a secret
//! may differ.

use counterpart_clients::console::Failure;
use counterpart_plugin_launcher::internal::HostRequest;
use counterpart_secret_names::is_secret_name;
use plugin::method::{PLAN, PREVIEW, STATUS, VALIDATE_CONFIG};
use plugin::types::{
    Application, Health, PlanRequest, PreviewOwnership, StoredPlan, ValidateConfigRequest,
};
use serde_json::Value as Json;
use sha2::{Digest, Sha256};

use crate::config::{Block, Environment, target_block};
use crate::host::Project;
use crate::planning::checked_plan;
use crate::session::Session;
use crate::stack::{new_context, stack_request, status_request};
use crate::store::record::{Origin, Record, envelope};

impl Project {
    /// Returns the record with a plan that has the present credentials, if the provider needs them.
    pub(crate) async fn renew(
        &self,
        session: &Session<'_>,
        record: &Record,
    ) -> Result<Record, Failure> {
        self.supply_values(session, &envelope(&record.plan).stack).await?;
        let mut record = record.clone();
        Box::pin(self.renew_plan(
            session,
            &mut record.plan,
            &mut record.facts.origins,
            record.facts.ownership.as_ref(),
        ))
        .await?;
        Ok(record)
    }

    /// Like [`Self::renew`], also for the places where an incomplete `apply` may have left
    /// resources.
    pub(crate) async fn renew_everywhere(
        &self,
        session: &Session<'_>,
        record: &Record,
    ) -> Result<Record, Failure> {
        let mut record = self.renew(session, record).await?;
        for plan in &mut record.facts.elsewhere {
            Box::pin(self.renew_plan(
                session,
                plan,
                &mut record.facts.origins,
                record.facts.ownership.as_ref(),
            ))
            .await?;
        }
        Ok(record)
    }

    /// Sends the values of `!env` and `!file` to a provider that may keep them out of its state.
    pub(crate) async fn supply_values(
        &self,
        session: &Session<'_>,
        stack: &str,
    ) -> Result<(), Failure> {
        let Some(target) = self
            .target_of(session, stack)
            .filter(|_| session.has_capability(HostRequest::SuppliedValues.key()))
        else {
            return Ok(());
        };
        let request = ValidateConfigRequest {
            target: Some(target_block(&target.reference_values(self.folder()))),
            runtime: String::new(),
        };
        let client = session.client_for(&[HostRequest::SuppliedValues], None);
        Box::pin(session.read(|| client.validate_config(request.clone()))).await.map(drop)
    }

    /// `Teardown` has neither settings nor a plan, so a provider can only remember them from this
    /// earlier call.
    pub(crate) async fn offer_settings(&self, session: &Session<'_>, stack: &str) {
        let Some(settings) =
            self.present_settings(session, stack).filter(|_| session.offers(&VALIDATE_CONFIG))
        else {
            return;
        };
        let runtime =
            self.environment(stack).ok().and_then(|environment| environment.runtime.clone());
        let request = ValidateConfigRequest {
            target: Some(target_block(&settings)),
            runtime: runtime.unwrap_or_default(),
        };
        let client = session.client_for(&[HostRequest::AsApplied], None);
        // A deletion does not depend on the values of references, and the rest of the block is
        // checked separately.
        let _ = Box::pin(session.try_read(|| client.validate_config(request.clone()))).await;
    }

    async fn renew_plan(
        &self,
        session: &Session<'_>,
        plan: &mut StoredPlan,
        origins: &mut [Origin],
        ownership: Option<&PreviewOwnership>,
    ) -> Result<(), Failure> {
        if let Some(origin) = origins.iter_mut().find(|origin| origin.plan_id == plan.plan_id)
            && let Some(present) = self.present_settings(session, &envelope(plan).stack)
            && let Some(settings) = with_present_values(origin, &present)
            && digest(&settings) != origin.digest
            && session.offers(&PLAN)
            && !Box::pin(is_usable(session, plan, ownership)).await
        {
            if digest_without_credentials(&settings, &origin.references)
                != origin.digest_without_credentials
            {
                session.reporter.note(
                    "note: the stored plan no longer works, and the current `!env` and `!file` \
                     values can't be used because a non-credential value has changed; restore that \
                     value, or run `apply`",
                );
                return Ok(());
            }
            session.reporter.note(
                "note: the stored plan no longer works; using the current `!env` and `!file` \
                 values instead",
            );
            *plan =
                Box::pin(plan_again(session, plan, &settings, origin.application.clone())).await?;
            origin.digest = digest(&settings);
            origin.plan_id.clone_from(&plan.plan_id);
        }
        Ok(())
    }

    fn present_settings(&self, session: &Session<'_>, stack: &str) -> Option<Json> {
        self.target_of(session, stack).filter(|it| it.has_references())?.peek(self.folder())
    }

    /// Settings are secrets, so they never reach another provider than the one that they were
    /// written for.
    pub(crate) fn target_of(&self, session: &Session<'_>, stack: &str) -> Option<&Block> {
        let target = &self.environment(stack).ok()?.target;
        (target.provider == session.provider.description().provider_id).then_some(target)
    }
}

/// What [`Project::renew`] needs to know of settings that have been resolved.
pub(crate) fn origin(environment: &Environment, application: &Application) -> Option<Origin> {
    let references = environment.target.reference_paths();
    if references.is_empty() {
        return None;
    }
    let mut settings = environment.target.to_json();
    let digest = digest(&settings);
    let digest_without_credentials = digest_without_credentials(&settings, &references);
    for path in &references {
        *settings.pointer_mut(path)? = Json::Null;
    }
    let application = Some(application.clone());
    let settings = settings.to_string();
    Some(Origin {
        settings,
        references,
        digest,
        application,
        digest_without_credentials,
        ..Origin::default()
    })
}

/// A request for [`HostRequest::AsApplied`], which plans a stored plan again with other settings.
pub(crate) fn request_as_applied(
    stored: &StoredPlan,
    settings: &Json,
    application: Option<Application>,
) -> PlanRequest {
    PlanRequest {
        context: Some(new_context()),
        envelope: stored.envelope.clone(),
        target: Some(target_block(settings)),
        application,
        runtime: stored.runtime.clone(),
        // The stack exists, and must remain possible to destroy.
        allow_unsupported: true,
        allow_expired_preview: true,
        prior_state: stored.state.clone(),
    }
}

/// The applied settings. Returns nothing if the file no longer has a value for one of their
/// references.
fn with_present_values(origin: &Origin, present: &Json) -> Option<Json> {
    let mut settings: Json = serde_json::from_str(&origin.settings).ok()?;
    for path in &origin.references {
        settings.pointer_mut(path)?.clone_from(present.pointer(path)?);
    }
    Some(settings)
}

/// Not every provider reports a rejected credential as `CREDENTIAL`, so any failure counts.
///
/// `Status` is not enough: it may need no credential, or call a stack that it cannot reach
/// unavailable.
async fn is_usable(
    session: &Session<'_>,
    plan: &StoredPlan,
    ownership: Option<&PreviewOwnership>,
) -> bool {
    if session.offers(&STATUS) {
        let request = status_request(plan);
        let client = session.client_for(&[], session.read_timeout());
        let status = session.try_read(|| client.status(request.clone())).await;
        if status.map_or(Health::Unspecified, |status| status.overall()) == Health::Unspecified {
            return false;
        }
    }
    if !session.offers(&PREVIEW) {
        return session.offers(&STATUS);
    }
    let preview = || async {
        let request = stack_request(new_context(), plan.clone(), ownership);
        Box::pin(session.provider.preview(request)).await?.done().await
    };
    Box::pin(session.try_read(preview)).await.is_ok()
}

async fn plan_again(
    session: &Session<'_>,
    stored: &StoredPlan,
    settings: &Json,
    application: Option<Application>,
) -> Result<StoredPlan, Failure> {
    let request = request_as_applied(stored, settings, application);
    let client = session.client_for(&[HostRequest::AsApplied], None);
    let response = session.read(|| client.plan(request.clone())).await?;
    let mut plan = checked_plan(response.plan, &request, &stored.provider_id)?;
    plan.state = plan.state.or(request.prior_state);
    Ok(plan)
}

fn digest_without_credentials(settings: &Json, references: &[String]) -> Vec<u8> {
    let mut settings = settings.clone();
    for path in references.iter().filter(|path| is_credential(path)) {
        if let Some(credential) = settings.pointer_mut(path) {
            *credential = Json::Null;
        }
    }
    digest(&settings)
}

/// Only the setting's own name counts: `/databases/tokens/host` names a server.
fn is_credential(path: &str) -> bool {
    path.rsplit('/').find(|part| part.parse::<usize>().is_err()).is_some_and(is_secret_name)
}

fn digest(settings: &Json) -> Vec<u8> {
    Sha256::digest(settings.to_string()).to_vec()
}

#[cfg(test)]
mod tests {
    use super::is_credential;

    #[test]
    fn the_name_of_a_parent_makes_no_credential() {
        assert!(is_credential("/variables/admin_password") && is_credential("/tokens/0"));
        assert!(!is_credential("/databases/tokens/host") && !is_credential("/credentials/account"));
    }
}
