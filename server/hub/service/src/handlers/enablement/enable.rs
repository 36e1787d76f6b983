//! The steps of `EnableProvider`.

use super::POLL_INTERVAL;
use super::change_record::{Change, ChangeRecord};
use crate::catalogue::Listing;
use crate::enablement::{
    Binding, BindingExt, Bindings, Claims, Content, Enabled, Unacceptable, bindings_of,
    claims_digest, declared_claims, find_content, listed_claims, new_binding,
};
use crate::handlers::{Handlers, failure};
use crate::tenants::Right;
use counterpart::server::{Call, Failure};
use counterpart_hub_protocol::kinds::{
    APIBindingSpec, APIExport, BindingClaim, BindingReference, ExportReference,
};
use counterpart_hub_protocol::token::Tenant;
use counterpart_hub_protocol::{if_found, is_unavailable};
use hub::operations::EnableProviderError;
use hub::problem::{
    BindingNameTaken, ClaimNotDeclared, ClaimsChanged, DependenciesMissing, DisableInProgress,
    Internal, NamingConflict, ProviderBeingDeleted, ProviderHasNoExport, ProviderNotProvisioned,
};
use hub::types::{AcceptedClaim, EnabledProvider};
use kube::ResourceExt;
use kube::api::{Patch, PatchParams, PostParams, Preconditions};
use serde_json::json;
use tokio::time::{Instant, sleep};

type EnableFailure = Failure<EnableProviderError>;

/// A request of a member of the workspace.
pub(super) struct Enabling<'a> {
    pub(super) hub: &'a Handlers,
    pub(super) call: &'a Call,
    pub(super) tenant: Tenant,
    pub(super) provider: Listing,
    /// `None` for a request without a body, which decides nothing.
    pub(super) accepted: Option<Vec<AcceptedClaim>>,
    /// The `X-Kedge-Reviewed` header.
    pub(super) reviewed: Option<String>,
    /// The end of the wait for the control plane.
    pub(super) end: Instant,
}

impl Enabling<'_> {
    pub(super) async fn run(&self) -> Result<EnabledProvider, EnableFailure> {
        // If another request creates, changes or deletes the binding at the same time, the next
        // round sees the result.
        loop {
            if let Some(enabled) = self.attempt().await? {
                return Ok(enabled);
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    async fn attempt(&self) -> Result<Option<EnabledProvider>, EnableFailure> {
        let bindings = self.hub.bindings(&self.tenant).await?;
        let own = bindings.of_provider(&self.provider.name).filter(|own| own.listing.is_some());
        let present = own.map(|own| &own.binding);
        if present.is_none() {
            self.hub.require(self.call, &self.tenant, Right::Enable).await?;
            if self.provider.is_being_deleted() {
                return Err(ProviderBeingDeleted::because(
                    "the administrator is removing the provider",
                )
                .into());
            }
        }
        let export = self.read_export().await?;
        let claims = self.decide(&export, present);
        self.check_review(own, claims.as_deref().ok())?;
        let claims = claims?;
        self.check_neighbours(&bindings, present)?;
        let written = match present {
            Some(binding) => self.change(binding, claims).await?,
            None => self.create(&export, claims).await?,
        };
        let Some(written) = written else { return Ok(None) };
        let Some(binding) = self.wait_until_bound(written).await? else { return Ok(None) };
        let enabled = Enabled {
            provider: self.provider.name.clone(),
            listing: Some(self.provider.clone()),
            is_unknown: false,
            binding,
        };
        let body = enabled.to_response_for(Some(&export.spec.permission_claims));
        Ok(Some(body.ok_or_else(|| Internal::because("the provider has an invalid name"))?))
    }

    async fn read_export(&self) -> Result<APIExport, EnableFailure> {
        let export = self.provider.entry.spec.api_export.as_ref();
        let export = export
            .ok_or_else(|| ProviderHasNoExport::because("the provider has no API to enable"))?;
        let found =
            self.hub.plane.objects::<APIExport>(&self.provider.cluster).get(&export.name).await;
        Ok(if_found(found).map_err(failure::<EnableProviderError>)?.ok_or_else(not_provisioned)?)
    }

    /// The claims that the binding has to have.
    fn decide(
        &self,
        export: &APIExport,
        present: Option<&Binding>,
    ) -> Result<Vec<BindingClaim>, EnableFailure> {
        let decided = present.map_or_default(|binding| binding.spec.permission_claims.as_slice());
        let Some(accepted) = &self.accepted else { return Ok(decided.to_vec()) };
        let exported = Some(export.spec.permission_claims.as_slice());
        match (Claims { declared: declared_claims(&self.provider), exported, decided })
            .decide(accepted)
        {
            Ok(claims) => Ok(claims),
            Err(Unacceptable::NotDeclared(kind)) => Err(ClaimNotDeclared::because(format!(
                "the provider does not ask for access to `{kind}`"
            ))
            .into()),
            Err(Unacceptable::NotExported(kind)) => {
                let detail = format!(
                    "the API of the provider has no claim on `{kind}` yet; wait, or do not accept \
                     it"
                );
                Err(ProviderNotProvisioned::because(detail).into())
            }
        }
    }

    /// Fails if the user decided about other claims or earlier decisions than the current ones.
    /// `wanted` is the result of the request, if it's valid.
    ///
    /// The write that follows is conditional on the same binding, so nothing can change in between.
    fn check_review(
        &self,
        own: Option<&Enabled>,
        wanted: Option<&[BindingClaim]>,
    ) -> Result<(), ClaimsChanged> {
        let Some(reviewed) = &self.reviewed else { return Ok(()) };
        let (claims, decisions) = reviewed.split_once('.').unwrap_or((reviewed, ""));
        if claims != claims_digest(&[&listed_claims(&self.provider)]) {
            return Err(ClaimsChanged::because(
                "the provider has changed its requested permissions",
            ));
        }

        // A retry finds the decisions that its first attempt has made.
        let is_retry =
            own.is_some_and(|own| wanted == Some(own.binding.spec.permission_claims.as_slice()));
        let current = own.and_then(Enabled::to_response).and_then(|own| own.decisions_digest);
        if is_retry || decisions == current.unwrap_or_default() {
            return Ok(());
        }
        Err(ClaimsChanged::because(
            "the provider was enabled or disabled, or its permissions were changed, after you \
             reviewed them",
        ))
    }

    /// Checks the other bindings of the workspace.
    fn check_neighbours(
        &self,
        bindings: &Bindings,
        present: Option<&Binding>,
    ) -> Result<(), EnableFailure> {
        let missing = bindings.missing_dependencies(&self.provider);
        if !missing.is_empty() {
            let detail = "enable the providers that this one requires first".to_owned();
            return Err(DependenciesMissing { detail, missing }.into());
        }
        if present.is_none() && bindings.has_name(&self.provider.name) {
            return Err(BindingNameTaken::because(
                "an API binding with the provider's name refers to another API",
            )
            .into());
        }
        Ok(())
    }

    /// Returns `None` if another request was faster.
    async fn create(
        &self,
        export: &APIExport,
        permission_claims: Vec<BindingClaim>,
    ) -> Result<Option<Binding>, EnableFailure> {
        let export = ExportReference { path: self.provider.path.clone(), name: export.name_any() };
        let spec = APIBindingSpec { reference: BindingReference { export }, permission_claims };
        let api = bindings_of(&self.hub.plane, &self.tenant.cluster);
        let binding = new_binding(&self.provider.name, spec);
        let record = self.record(Change::Enable(&binding.spec.permission_claims));
        match record.around(Box::pin(api.create(&PostParams::default(), &binding))).await {
            Err(kube::Error::Api(status)) if status.code == 409 => Ok(None),
            // This is how kcp tells an administrator that the export has not reached the tenant's
            // shard yet.
            Err(kube::Error::Api(status))
                if status.code == 403 && status.message.contains("no permission to bind") =>
            {
                Err(not_provisioned().into())
            }
            Err(error) if self.may_repeat_after(&error) => Ok(None),
            created => created.map(Some).map_err(failure),
        }
    }

    /// Returns `None` if another request was faster.
    async fn change(
        &self,
        binding: &Binding,
        claims: Vec<BindingClaim>,
    ) -> Result<Option<Binding>, EnableFailure> {
        let name = binding.name_any();
        let is_unchanged = binding.spec.permission_claims == claims;
        // Whoever may create the binding has to be able to repeat the request, in order to wait.
        let may_repeat = is_unchanged
            && self
                .hub
                .tenants
                .allows(self.call.caller(), &self.tenant, Right::Enable)
                .await
                .map_err(failure)?;
        if !may_repeat {
            self.hub
                .require(self.call, &self.tenant, Right::ChangeClaims { binding: &name })
                .await?;
        }
        if is_unchanged || binding.metadata.deletion_timestamp.is_some() {
            return Ok(Some(binding.clone()));
        }
        let metadata = json!({ "resourceVersion": binding.resource_version() });
        let patch =
            Patch::Merge(json!({ "metadata": metadata, "spec": { "permissionClaims": claims } }));
        let api = bindings_of(&self.hub.plane, &self.tenant.cluster);
        let record = self.record(Change::DecideClaims(&claims));
        match record.around(Box::pin(api.patch(&name, &PatchParams::default(), &patch))).await {
            Err(kube::Error::Api(status)) if matches!(status.code, 404 | 409) => Ok(None),
            Err(error) if self.may_repeat_after(&error) => Ok(None),
            changed => changed.map(Some).map_err(failure),
        }
    }

    fn record<'r>(&'r self, change: Change<'r>) -> ChangeRecord<'r> {
        let provider = &self.provider.name;
        ChangeRecord { call: self.call, tenant: &self.tenant, provider, change }
    }

    /// kcp can refuse a write because another request is changing a binding of the workspace.
    fn may_repeat_after(&self, error: &kube::Error) -> bool {
        let is_refusal = matches!(error, kube::Error::Api(status) if status.code == 403);
        is_refusal && is_unavailable(error) && Instant::now() < self.end
    }

    /// Returns `None` if another request has deleted the binding.
    async fn wait_until_bound(
        &self,
        mut binding: Binding,
    ) -> Result<Option<Binding>, EnableFailure> {
        loop {
            let is_late = Instant::now() >= self.end;
            if let Some(message) = binding.naming_conflict() {
                match self.withdraw(&binding).await.map_err(failure)? {
                    Withdrawal::Done => return Err(NamingConflict::because(message).into()),
                    Withdrawal::NotYet if !is_late => {}
                    Withdrawal::NotYet | Withdrawal::Refused => {
                        let detail = format!(
                            "{message}; the API binding may have objects, so it remains until \
                             Disable"
                        );
                        return Err(NamingConflict::because(detail).into());
                    }
                }
            } else if binding.metadata.deletion_timestamp.is_some() {
                return Err(DisableInProgress::because(
                    "objects of the provider are still being deleted",
                )
                .into());
            } else if binding.was_bound() || is_late {
                return Ok(Some(binding));
            }
            sleep(POLL_INTERVAL).await;
            let Some(found) = self.hub.read_again(&self.tenant, &binding).await.map_err(failure)?
            else {
                return Ok(None);
            };
            binding = found;
        }
    }

    /// Deletes a binding that has never worked. kcp serves those of its kinds that have no
    /// conflict, and would delete their objects with it.
    async fn withdraw(&self, binding: &Binding) -> Result<Withdrawal, kube::Error> {
        if binding.metadata.deletion_timestamp.is_none() {
            match find_content(&self.hub.plane, &self.tenant.cluster, binding).await? {
                Content::Empty => {}
                Content::Objects => return Ok(Withdrawal::Refused),
                Content::Unknown => return Ok(Withdrawal::NotYet),
            }
            // The conflict may have ended since the binding was read.
            let unchanged =
                Preconditions { uid: binding.uid(), resource_version: binding.resource_version() };
            let record = self.record(Change::Withdraw);
            if !self.hub.delete_binding(record, &binding.name_any(), unchanged).await? {
                return Ok(Withdrawal::NotYet);
            }
        }
        self.hub.wait_until_gone(&self.tenant, binding, self.end).await?;
        Ok(Withdrawal::Done)
    }
}

enum Withdrawal {
    Done,
    /// The binding is still changing.
    NotYet,
    /// The binding has objects.
    Refused,
}

fn not_provisioned() -> ProviderNotProvisioned {
    ProviderNotProvisioned::because("the provider has not created its API yet")
}
