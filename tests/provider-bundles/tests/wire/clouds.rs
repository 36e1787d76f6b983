//! The handlers of `Clouds`.

use counterpart::Cursor;
use counterpart::server::Nothing;
use counterpart_test_http::forward;
use provider_bundles::gate::{cloud, platform};
use provider_bundles::prelude::*;
use provider_bundles::types::{
    CloudCreated, CloudDeleted, CloudPatchRequest, CloudUpdated, PatchCloudAuditFieldsItem as Field,
};
use provider_bundles::version::V1_0_0;

use crate::proxy::{Proxy, subject};

impl Clouds for Proxy {
    type Implements = V1_0_0;

    async fn create_cloud(
        &self,
        call: Call<Granted<platform::Manage>>,
        request: CreateCloudRequest,
    ) -> CreateCloudResult {
        let outcome = self.client(&call).await.call(request).reply().await;
        let CreateCloudResponse::Created { location, body } = forward(outcome)?.into_value();
        let event = CloudCreated {
            id: body.id,
            slug: body.slug.clone(),
            provider: body.provider,
            provider_bundle_id: body.provider_bundle_id,
            provider_bundle_version: body.provider_bundle_version,
            created_by: subject(&call),
        };
        let response = CreateCloudResponse::Created { location: self.location(location), body };
        Ok(call.record(&mut self.journal.clone(), response, Nothing, event).await?)
    }

    async fn list_clouds(&self, call: Call, request: ListCloudsRequest) -> ListCloudsResult {
        let cursor = request
            .cursor
            .and_then(Cursor::into_position)
            .map(|slug| Cursor::from_text(slug.as_str()));
        let request = ListCloudsRequest { cursor, ..request };
        let mut page = forward(self.client(&call).await.call(request).await)?;
        page.next_cursor =
            page.next_cursor.and(page.items.last()).map(|row| Cursor::at(row.slug.clone()));
        Ok(page)
    }

    async fn get_cloud(
        &self,
        call: Call<Granted<cloud::Observe>>,
        request: GetCloudRequest,
    ) -> GetCloudResult {
        assert_eq!(
            call.witness().id(),
            request.id.get().to_string(),
            "the gate was asked about another Cloud"
        );
        forward(self.client(&call).await.call(request).await)
    }

    async fn patch_cloud(
        &self,
        call: Call<Granted<cloud::Manage>>,
        request: PatchCloudRequest,
    ) -> PatchCloudResult {
        let body = request.body.check()?;
        let audit = PatchCloudAudit { fields: fields(&body) };
        let request = PatchCloudRequest { id: request.id, body: body.into() };
        let body = forward(self.client(&call).await.call(request).await)?;
        let event = CloudUpdated {
            id: body.id,
            provider_bundle_id: body.provider_bundle_id,
            provider_bundle_version: body.provider_bundle_version,
        };
        let response = PatchCloudResponse::Ok(body);
        Ok(call.record(&mut self.journal.clone(), response, audit, event).await?)
    }

    async fn delete_cloud(
        &self,
        call: Call<Granted<cloud::Manage>>,
        request: DeleteCloudRequest,
    ) -> DeleteCloudResult {
        let id = request.id;
        forward(self.client(&call).await.call(request).await)?;
        let response = DeleteCloudResponse::NoContent;
        let event = CloudDeleted { id };
        Ok(call.record(&mut self.journal.clone(), response, Nothing, event).await?)
    }
}

/// The properties that a patch sets.
fn fields(body: &CloudPatchRequest) -> Vec<Field> {
    let name = body.display_name.as_ref().map(|_| Field::DisplayName);
    let bundle = body.provider_bundle_id.map(|_| Field::ProviderBundleId);
    let pin = body.provider_bundle_version.map(|_| Field::ProviderBundleVersion);
    let packages = body.provider_packages.as_ref().map(|_| Field::ProviderPackages);
    let version =
        body.provider_config_api_version.as_ref().map(|_| Field::ProviderConfigApiVersion);
    [name, bundle, pin, packages, version].into_iter().flatten().collect()
}
