//! The handlers of `ProviderBundles`.

use counterpart::Cursor;
use counterpart::server::Nothing;
use counterpart_test_http::forward;
use provider_bundles::gate::{platform, provider_bundle};
use provider_bundles::prelude::*;
use provider_bundles::types::{
    PatchProviderBundleAuditFieldsItem as Field, ProviderBundleCreated, ProviderBundleDeleted,
    ProviderBundlePatchRequest, ProviderBundleUpdated,
};
use provider_bundles::version::V1_0_0;

use crate::proxy::{Proxy, subject};

impl ProviderBundles for Proxy {
    type Implements = V1_0_0;

    async fn create_provider_bundle(
        &self,
        call: Call<Granted<platform::Manage>>,
        request: CreateProviderBundleRequest,
    ) -> CreateProviderBundleResult {
        let outcome = self.client(&call).await.call(request).reply().await;
        let CreateProviderBundleResponse::Created { location, body } =
            forward(outcome)?.into_value();
        let event = ProviderBundleCreated {
            id: body.id,
            slug: body.slug.clone(),
            provider: body.provider,
            latest_version: body.latest_version,
            created_by: subject(&call),
        };
        let response =
            CreateProviderBundleResponse::Created { location: self.location(location), body };
        Ok(call.record(&mut self.journal.clone(), response, Nothing, event).await?)
    }

    async fn list_provider_bundles(
        &self,
        call: Call,
        request: ListProviderBundlesRequest,
    ) -> ListProviderBundlesResult {
        let cursor = request
            .cursor
            .and_then(Cursor::into_position)
            .map(|slug| Cursor::from_text(slug.as_str()));
        let request = ListProviderBundlesRequest { cursor, ..request };
        let outcome = self.client(&call).await.call(request).await;
        let mut page = forward(outcome)?;
        page.next_cursor =
            page.next_cursor.and(page.items.last()).map(|row| Cursor::at(row.slug.clone()));
        Ok(page)
    }

    async fn get_provider_bundle(
        &self,
        call: Call<Granted<provider_bundle::Observe>>,
        request: GetProviderBundleRequest,
    ) -> GetProviderBundleResult {
        assert_eq!(
            call.witness().id(),
            request.id.get().to_string(),
            "the gate was asked about another bundle"
        );
        forward(self.client(&call).await.call(request).await)
    }

    async fn patch_provider_bundle(
        &self,
        call: Call<Granted<provider_bundle::Manage>>,
        request: PatchProviderBundleRequest,
    ) -> PatchProviderBundleResult {
        let body = request.body.check()?;
        let audit = PatchProviderBundleAudit { fields: fields(&body) };
        let request = PatchProviderBundleRequest { id: request.id, body: body.into() };
        let outcome = self.client(&call).await.call(request).await;
        let body = forward(outcome)?;
        let event = ProviderBundleUpdated { id: body.id, latest_version: body.latest_version };
        let response = PatchProviderBundleResponse::Ok(body);
        Ok(call.record(&mut self.journal.clone(), response, audit, event).await?)
    }

    async fn delete_provider_bundle(
        &self,
        call: Call<Granted<provider_bundle::Manage>>,
        request: DeleteProviderBundleRequest,
    ) -> DeleteProviderBundleResult {
        let id = request.id;
        forward(self.client(&call).await.call(request).await)?;
        let response = DeleteProviderBundleResponse::NoContent;
        let event = ProviderBundleDeleted { id };
        Ok(call.record(&mut self.journal.clone(), response, Nothing, event).await?)
    }

    async fn list_provider_bundle_clouds(
        &self,
        call: Call<Granted<provider_bundle::Manage>>,
        request: ListProviderBundleCloudsRequest,
    ) -> ListProviderBundleCloudsResult {
        let cursor = request.cursor.and_then(Cursor::into_position);
        let cursor = cursor.map(|id| Cursor::from_text(id.get().to_string()));
        let request = ListProviderBundleCloudsRequest { cursor, ..request };
        let outcome = self.client(&call).await.call(request).await;
        let mut page = forward(outcome)?;
        page.next_cursor =
            page.next_cursor.and(page.items.last()).map(|row| Cursor::at(row.cloud_id));
        Ok(page)
    }

    async fn list_provider_bundle_versions(
        &self,
        call: Call<Granted<provider_bundle::Observe>>,
        request: ListProviderBundleVersionsRequest,
    ) -> ListProviderBundleVersionsResult {
        let cursor = request.cursor.and_then(Cursor::into_position);
        let cursor = cursor.map(|version| Cursor::from_text(version.get().to_string()));
        let request = ListProviderBundleVersionsRequest { cursor, ..request };
        let outcome = self.client(&call).await.call(request).await;
        let mut page = forward(outcome)?;
        page.next_cursor =
            page.next_cursor.and(page.items.last()).map(|row| Cursor::at(row.version));
        Ok(page)
    }
}

/// The properties that a patch sets.
fn fields(body: &ProviderBundlePatchRequest) -> Vec<Field> {
    let name = body.display_name.as_ref().map(|_| Field::DisplayName);
    let packages = body.provider_packages.as_ref().map(|_| Field::ProviderPackages);
    let version =
        body.provider_config_api_version.as_ref().map(|_| Field::ProviderConfigApiVersion);
    [name, packages, version].into_iter().flatten().collect()
}
