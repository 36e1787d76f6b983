//! Handlers for the operations on bundles.

use counterpart::Cursor;
use counterpart::server::{Internal, Nothing};
use counterpart_store::{
    Bundle, BundlePatch, Change, Content, Declaration, DeleteOutcome, InsertOutcome, NewBundle,
    Store, StoreError, UpdateOutcome,
};
use provider_bundles::prelude::*;
use provider_bundles::types::{
    PatchProviderBundleAuditFieldsItem as Field, ProviderBundleCloudList,
    ProviderBundleCreateRequest, ProviderBundleCreated, ProviderBundleDeleted, ProviderBundleId,
    ProviderBundleList, ProviderBundlePatchRequest, ProviderBundleUpdated,
    ProviderBundleVersionList, Publisher, Subject,
};

use crate::audit::Creation;
use crate::names::BUNDLE;
use crate::{ids, responses};

#[derive(Debug, Clone)]
pub struct BundleHandlers<S> {
    store: S,
}

impl<S: Store> BundleHandlers<S> {
    pub fn new(store: S) -> Self {
        Self { store }
    }

    /// Returns `None` if the bundle was deleted after the authorization check.
    async fn load(&self, id: ProviderBundleId) -> Result<Option<Bundle>, Internal> {
        Ok(self.store.bundle(id).await?)
    }
}

fn missing(id: ProviderBundleId) -> problem::ProviderBundleNotFound {
    problem::ProviderBundleNotFound::because(format!("bundle {} does not exist", id.get()))
}

impl<S: Store> ProviderBundles for BundleHandlers<S> {
    type Implements = version::V1_0_0;

    async fn create_provider_bundle(
        &self,
        call: Call<Granted<gate::platform::Manage>>,
        request: CreateProviderBundleRequest,
    ) -> CreateProviderBundleResult {
        let bundle = new_bundle(call.caller(), request)?;
        let slug_taken = format!("another bundle has the slug `{}`", bundle.slug);
        let mut change = self.store.begin().await?;
        let bundle = match change.insert_bundle(bundle).await? {
            InsertOutcome::Done(bundle) => responses::bundle(bundle),
            InsertOutcome::SlugTaken => {
                return Err(problem::ProviderBundleSlugConflict::because(slug_taken).into());
            }
            InsertOutcome::Conflict => {
                return Err(problem::ProviderBundleConflict::because(
                    "another bundle has the same id; send the request again",
                )
                .into());
            }
            other @ (InsertOutcome::NoBundle
            | InsertOutcome::OtherProvider
            | InsertOutcome::NoVersion) => unexpected_outcome(&other)?,
        };
        let event = ProviderBundleCreated {
            id: bundle.id,
            slug: bundle.slug.clone(),
            provider: bundle.provider,
            latest_version: bundle.latest_version,
            created_by: Subject::new(call.caller().to_string())?,
        };
        let location = format!("/v1/provider-bundles/{}", bundle.id.get());
        let mut creation =
            Creation { change: &mut change, object: BUNDLE, id: bundle.id.get().to_string() };
        let response = CreateProviderBundleResponse::Created { location, body: bundle };
        let recorded = call.record(&mut creation, response, Nothing, event).await?;
        change.commit().await?;
        Ok(recorded)
    }

    async fn list_provider_bundles(
        &self,
        _: Call,
        request: ListProviderBundlesRequest,
    ) -> ListProviderBundlesResult {
        let limit = u32::try_from(request.limit())?;
        let ListProviderBundlesRequest { limit: _, cursor } = request;
        let after = cursor.and_then(Cursor::into_position);
        let window = self.store.bundles(after, limit).await?;
        let (items, next_cursor) =
            responses::page(window, |bundle| bundle.slug.clone(), responses::bundle);
        Ok(ProviderBundleList { items, next_cursor })
    }

    async fn get_provider_bundle(
        &self,
        _: Call<Granted<gate::provider_bundle::Observe>>,
        request: GetProviderBundleRequest,
    ) -> GetProviderBundleResult {
        let GetProviderBundleRequest { id } = request;
        let bundle = self.load(id).await?.ok_or_else(|| missing(id))?;
        Ok(responses::bundle(bundle))
    }

    async fn patch_provider_bundle(
        &self,
        call: Call<Granted<gate::provider_bundle::Manage>>,
        request: PatchProviderBundleRequest,
    ) -> PatchProviderBundleResult {
        let PatchProviderBundleRequest { id, body } = request;
        // Reads outside of the transaction, which should be short. If the bundle changes in
        // between, the update is stale.
        let bundle = self.load(id).await?.ok_or_else(|| missing(id))?;
        let revision = bundle.revision;
        let (patch, fields) = build_patch(call.caller(), bundle, body.check()?)?;
        let mut change = self.store.begin().await?;
        let bundle = match change.update_bundle(id, revision, patch).await? {
            UpdateOutcome::Done(bundle) => responses::bundle(bundle),
            UpdateOutcome::Stale => return Err(stale().into()),
            UpdateOutcome::Conflict => {
                return Err(problem::ProviderBundleConflict::because(
                    "another request published the same version; send the patch again",
                )
                .into());
            }
            other @ (UpdateOutcome::NoBundle
            | UpdateOutcome::OtherProvider
            | UpdateOutcome::NoVersion) => unexpected_outcome(&other)?,
        };
        let event = ProviderBundleUpdated { id, latest_version: bundle.latest_version };
        let audit = PatchProviderBundleAudit { fields };
        let response = PatchProviderBundleResponse::Ok(bundle);
        let recorded = call.record(&mut change, response, audit, event).await?;
        change.commit().await?;
        Ok(recorded)
    }

    async fn delete_provider_bundle(
        &self,
        call: Call<Granted<gate::provider_bundle::Manage>>,
        request: DeleteProviderBundleRequest,
    ) -> DeleteProviderBundleResult {
        let DeleteProviderBundleRequest { id } = request;
        let mut change = self.store.begin().await?;
        match change.delete_bundle(id).await? {
            DeleteOutcome::Done => {}
            DeleteOutcome::Missing => return Err(missing(id).into()),
            DeleteOutcome::Referenced(clouds) => return Err(referenced(clouds).into()),
        }
        let response = DeleteProviderBundleResponse::NoContent;
        let event = ProviderBundleDeleted { id };
        let recorded = call.record(&mut change, response, Nothing, event).await?;
        change.commit().await?;
        Ok(recorded)
    }

    async fn list_provider_bundle_clouds(
        &self,
        _: Call<Granted<gate::provider_bundle::Manage>>,
        request: ListProviderBundleCloudsRequest,
    ) -> ListProviderBundleCloudsResult {
        let limit = u32::try_from(request.limit())?;
        let ListProviderBundleCloudsRequest { id, limit: _, cursor } = request;
        let after = cursor.and_then(Cursor::into_position);
        let window = self.store.bundle_clouds(id, after, limit).await?;
        // Afterwards, since the page of a bundle that is deleted in between is empty.
        self.load(id).await?.ok_or_else(|| missing(id))?;
        let (items, next_cursor) = responses::page(window, |row| row.id, responses::bundle_cloud);
        Ok(ProviderBundleCloudList { items, next_cursor })
    }

    async fn list_provider_bundle_versions(
        &self,
        _: Call<Granted<gate::provider_bundle::Observe>>,
        request: ListProviderBundleVersionsRequest,
    ) -> ListProviderBundleVersionsResult {
        let limit = u32::try_from(request.limit())?;
        let ListProviderBundleVersionsRequest { id, limit: _, cursor } = request;
        let before = cursor.and_then(Cursor::into_position);
        let window = self.store.versions(id, before, limit).await?;
        // Afterwards, since the page of a bundle that is deleted in between is empty.
        self.load(id).await?.ok_or_else(|| missing(id))?;
        let (items, next_cursor) =
            responses::page(window, |version| version.version, responses::version);
        Ok(ProviderBundleVersionList { items, next_cursor })
    }
}

fn new_bundle(
    caller: &Caller,
    request: CreateProviderBundleRequest,
) -> Result<NewBundle, Internal> {
    let CreateProviderBundleRequest { body } = request;
    let ProviderBundleCreateRequest {
        display_name,
        slug,
        provider,
        provider_packages,
        provider_config_api_version,
    } = body;
    let declaration = Declaration {
        packages: responses::sorted(provider_packages),
        config_api_version: provider_config_api_version,
    };
    let created_by = publisher(caller)?;
    Ok(NewBundle { id: ids::bundle_id()?, display_name, slug, provider, declaration, created_by })
}

fn publisher(caller: &Caller) -> Result<Publisher, Internal> {
    Ok(Publisher::new(caller.to_string())?)
}

/// Builds the changes for the bundle that was read, and the list of properties for the audit log.
fn build_patch(
    caller: &Caller,
    bundle: Bundle,
    request: ProviderBundlePatchRequest,
) -> Result<(BundlePatch, Vec<Field>), Internal> {
    let ProviderBundlePatchRequest { display_name, provider_packages, provider_config_api_version } =
        request;
    let fields = [
        display_name.as_ref().map(|_| Field::DisplayName),
        provider_packages.as_ref().map(|_| Field::ProviderPackages),
        provider_config_api_version.as_ref().map(|_| Field::ProviderConfigApiVersion),
    ];
    // Each of the two parts publishes a new version, and both together publish one.
    let publishes = provider_packages.is_some() || provider_config_api_version.is_some();
    let declaration = Declaration {
        packages: provider_packages.map_or(bundle.declaration.packages, responses::sorted),
        config_api_version: provider_config_api_version
            .unwrap_or(bundle.declaration.config_api_version),
    };
    let created_by = publisher(caller)?;
    let content = publishes.then_some(Content { declaration, created_by });
    Ok((BundlePatch { display_name, content }, fields.into_iter().flatten().collect()))
}

fn stale() -> problem::ProviderBundleStale {
    problem::ProviderBundleStale::because(
        "the bundle was changed by another request at the same time; send the patch again",
    )
}

fn referenced(clouds: Option<u64>) -> problem::ProviderBundleReferenced {
    let detail = match clouds {
        Some(1) => "1 Cloud uses the bundle".to_owned(),
        Some(clouds) => format!("{clouds} Clouds use the bundle"),
        None => "a Cloud started to use the bundle".to_owned(),
    };
    let referencing_clouds = clouds.and_then(|clouds| i64::try_from(clouds).ok());
    problem::ProviderBundleReferenced { detail, referencing_clouds }
}

/// Reports an outcome that the store does not return for this call.
pub(crate) fn unexpected_outcome<T>(outcome: &impl std::fmt::Debug) -> Result<T, Internal> {
    Err(StoreError::Failed(format!("unexpected outcome {outcome:?}")).into())
}
