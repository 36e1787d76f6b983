//! Handlers for the operations on Clouds.

use counterpart::Cursor;
use counterpart::server::{Nothing, Permission};
use counterpart_store::{
    AuditLog, Change, Cloud, CloudPatch, DeleteOutcome, InsertOutcome, NewCloud, Source, Store,
    UpdateOutcome,
};
use provider_bundles::gate::Refusal;
use provider_bundles::prelude::*;
use provider_bundles::types::{
    CloudCreated, CloudDeleted, CloudId, CloudList, CloudUpdated, ProviderBundleId, Subject,
    VersionNumber,
};

use crate::audit::{AuditRecorder, Creation};
use crate::authorizer::{Authorizer, Explainer};
use crate::bundles::unexpected_outcome;
use crate::names::CLOUD;
use crate::{declaration_source, ids, responses};

#[derive(Debug, Clone)]
pub struct CloudHandlers<S, C, L> {
    store: S,
    authorizer: Authorizer<C>,
    audit: AuditRecorder<L>,
}

impl<S: Store, C: Explainer, L: AuditLog> CloudHandlers<S, C, L> {
    /// Besides the check that every operation has, these handlers check and record access to the
    /// bundle that a request refers to.
    pub fn new(store: S, authorizer: Authorizer<C>, audit: AuditRecorder<L>) -> Self {
        Self { store, authorizer, audit }
    }

    /// Checks that the caller may observe the bundle in the request. The result does not reveal
    /// whether the bundle exists.
    async fn check_bundle_access<P: Permission, E>(
        &self,
        call: &Call<Granted<P>>,
        source: Option<&Source>,
    ) -> Result<(), Failure<E>>
    where
        E: From<problem::PermissionDenied> + From<problem::AuthzUnavailable>,
    {
        let Some(Source::Bundle(bundle, _)) = source else { return Ok(()) };
        let id = bundle.get().to_string();
        match self.authorizer.check_bundle(call.caller(), &id).await {
            Ok(()) => Ok(()),
            Err(Refusal::Unavailable(problem)) => Err(problem.into()),
            Err(Refusal::Denied(problem)) => {
                self.audit.write(call.denial("provider_bundle", id, &problem)).await?;
                Err(problem.into())
            }
        }
    }
}

fn deleted_bundle() -> problem::ProviderBundleUnavailable {
    problem::ProviderBundleUnavailable::because("the bundle does not exist any more")
}

fn other_provider() -> problem::ProviderMismatch {
    problem::ProviderMismatch::because("the bundle and the Cloud have different providers")
}

fn unknown_version() -> problem::ProviderBundleVersionUnknown {
    problem::ProviderBundleVersionUnknown::because("the bundle has no version with this number")
}

fn missing(id: CloudId) -> problem::CloudNotFound {
    problem::CloudNotFound::because(format!("Cloud {} does not exist", id.get()))
}

/// The bundle and version of a Cloud for its events. Both are present, or neither.
fn bundle_and_version(cloud: &Cloud) -> (Option<ProviderBundleId>, Option<VersionNumber>) {
    cloud.pin.map(|pin| (pin.bundle, pin.version)).unzip()
}

impl<S: Store, C: Explainer, L: AuditLog> Clouds for CloudHandlers<S, C, L> {
    type Implements = version::V1_0_0;

    async fn create_cloud(
        &self,
        call: Call<Granted<gate::platform::Manage>>,
        request: CreateCloudRequest,
    ) -> CreateCloudResult {
        let CreateCloudRequest { body } = request;
        let (names, source) = declaration_source::split_create_request(body)?;
        self.check_bundle_access(&call, Some(&source)).await?;
        let declaration_source::CloudNames { display_name, slug, provider } = names;
        let slug_taken = format!("another Cloud has the slug `{slug}`");
        let cloud = NewCloud { id: ids::cloud_id()?, display_name, slug, provider, source };
        let mut change = self.store.begin().await?;
        let cloud = match change.insert_cloud(cloud).await? {
            InsertOutcome::Done(cloud) => cloud,
            InsertOutcome::SlugTaken => {
                return Err(problem::CloudSlugConflict::because(slug_taken).into());
            }
            InsertOutcome::Conflict => {
                return Err(problem::CloudConflict::because(
                    "another Cloud has the same id; send the request again",
                )
                .into());
            }
            InsertOutcome::NoBundle => return Err(deleted_bundle().into()),
            InsertOutcome::OtherProvider => return Err(other_provider().into()),
            InsertOutcome::NoVersion => return Err(unknown_version().into()),
        };
        let created_by = Subject::new(call.caller().to_string())?;
        let (provider_bundle_id, provider_bundle_version) = bundle_and_version(&cloud);
        let id = cloud.id;
        let slug = cloud.slug.clone();
        let provider = cloud.provider;
        let event = CloudCreated {
            id,
            slug,
            provider,
            provider_bundle_id,
            provider_bundle_version,
            created_by,
        };
        let location = format!("/v1/clouds/{}", id.get());
        let response = CreateCloudResponse::Created { location, body: responses::cloud(cloud) };
        let mut creation =
            Creation { change: &mut change, object: CLOUD, id: id.get().to_string() };
        let recorded = call.record(&mut creation, response, Nothing, event).await?;
        change.commit().await?;
        Ok(recorded)
    }

    async fn list_clouds(&self, _: Call, request: ListCloudsRequest) -> ListCloudsResult {
        let limit = u32::try_from(request.limit())?;
        let ListCloudsRequest { limit: _, cursor } = request;
        let window = self.store.clouds(cursor.and_then(Cursor::into_position), limit).await?;
        let (items, next_cursor) =
            responses::page(window, |cloud| cloud.slug.clone(), responses::cloud);
        Ok(CloudList { items, next_cursor })
    }

    async fn get_cloud(
        &self,
        _: Call<Granted<gate::cloud::Observe>>,
        request: GetCloudRequest,
    ) -> GetCloudResult {
        let GetCloudRequest { id } = request;
        let cloud = self.store.cloud(id).await?.ok_or_else(|| missing(id))?;
        Ok(responses::cloud(cloud))
    }

    async fn patch_cloud(
        &self,
        call: Call<Granted<gate::cloud::Manage>>,
        request: PatchCloudRequest,
    ) -> PatchCloudResult {
        let PatchCloudRequest { id, body } = request;
        // Reads outside of the transaction, which should be short. If the Cloud changes in between,
        // the update is stale.
        let cloud = self.store.cloud(id).await?.ok_or_else(|| missing(id))?;
        let revision = cloud.revision;
        let declaration_source::CloudChanges { display_name, source, names_bundle, fields } =
            declaration_source::interpret_patch(cloud, body.check()?)?;
        self.check_bundle_access(&call, source.as_ref().filter(|_| names_bundle)).await?;
        let mut change = self.store.begin().await?;
        let patch = CloudPatch { display_name, source };
        let cloud = match change.update_cloud(id, revision, patch).await? {
            UpdateOutcome::Done(cloud) => cloud,
            UpdateOutcome::Stale => return Err(stale().into()),
            UpdateOutcome::NoBundle => return Err(deleted_bundle().into()),
            UpdateOutcome::OtherProvider => return Err(other_provider().into()),
            UpdateOutcome::NoVersion => return Err(unknown_version().into()),
            other @ UpdateOutcome::Conflict => unexpected_outcome(&other)?,
        };
        let (provider_bundle_id, provider_bundle_version) = bundle_and_version(&cloud);
        let event = CloudUpdated { id, provider_bundle_id, provider_bundle_version };
        let audit = PatchCloudAudit { fields };
        let response = PatchCloudResponse::Ok(responses::cloud(cloud));
        let recorded = call.record(&mut change, response, audit, event).await?;
        change.commit().await?;
        Ok(recorded)
    }

    async fn delete_cloud(
        &self,
        call: Call<Granted<gate::cloud::Manage>>,
        request: DeleteCloudRequest,
    ) -> DeleteCloudResult {
        let DeleteCloudRequest { id } = request;
        let mut change = self.store.begin().await?;
        match change.delete_cloud(id).await? {
            DeleteOutcome::Done => {}
            DeleteOutcome::Missing => return Err(missing(id).into()),
            other @ DeleteOutcome::Referenced(_) => unexpected_outcome(&other)?,
        }
        let response = DeleteCloudResponse::NoContent;
        let event = CloudDeleted { id };
        let recorded = call.record(&mut change, response, Nothing, event).await?;
        change.commit().await?;
        Ok(recorded)
    }
}

fn stale() -> problem::CloudStale {
    problem::CloudStale::because(
        "the Cloud was changed by another request at the same time; send the patch again",
    )
}
