//! The scenario's typed client, with the helpers of the crate `portal`.

use counterpart::{Cursor, Decode};
use counterpart_provider_bundles_tests::process::{Known, Server, attached, bundle, content, own};
use portal::Portal;
use provider_bundles::DocumentedError;
use provider_bundles::prelude::*;
use provider_bundles::types::{
    CloudResponse, DisplayName, ProviderBundlePatchRequest, ProviderBundleResponse, VersionNumber,
};
use serde_json::{Value, json};

use super::voice::{Answered, Bundle, Cloud, Listing, Page, Refusal, Voice};

pub(crate) struct Typed {
    portal: Portal,
    known: Known,
}

impl Typed {
    pub(crate) fn new(server: &Server, known: Known, token: &str) -> Self {
        known.token(token);
        Self { portal: Portal::connect(format!("http://{}", server.address()), token), known }
    }

    fn client(&self) -> &Client {
        self.portal.client()
    }
}

/// Converts JSON to a generated type.
fn typed<T: Decode>(json: &Value) -> T {
    counterpart::decode(json.to_string().as_bytes()).unwrap()
}

fn typed_id<T: Decode>(id: &str) -> T {
    typed(&json!(id))
}

impl Voice for Typed {
    async fn create_bundle(&self, slug: &str, content: usize) -> Answered<Bundle> {
        let call = self.client().create_provider_bundle(typed(&bundle(slug, content)));
        let CreateProviderBundleResponse::Created { location, body } =
            call.reply().await?.into_value();
        assert!(location.ends_with(&body.id.get().to_string()));
        Ok(body.into())
    }

    async fn bundle(&self, id: &str) -> Answered<Bundle> {
        Ok(self.client().get_provider_bundle(typed_id(id)).await?.into())
    }

    async fn rename(&self, id: &str, display_name: &str) -> Answered<Bundle> {
        let name = DisplayName::new(display_name).unwrap();
        let patch = ProviderBundlePatchRequest::new().with_display_name(name);
        Ok(self.client().patch_provider_bundle(typed_id(id), patch).await?.into())
    }

    async fn publish(&self, id: &str, number: usize) -> Answered<Bundle> {
        Ok(self.client().patch_provider_bundle(typed_id(id), typed(&content(number))).await?.into())
    }

    async fn delete_bundle(&self, id: &str) -> Answered<()> {
        Ok(self.client().delete_provider_bundle(typed_id(id)).await?)
    }

    async fn create_cloud(&self, slug: &str, bundle: Option<&str>) -> Answered<Cloud> {
        let body = bundle.map_or_else(|| own(slug), |bundle| attached(slug, bundle));
        Ok(self.client().create_cloud(typed(&body)).await?.into())
    }

    async fn cloud(&self, id: &str) -> Answered<Cloud> {
        Ok(self.client().get_cloud(typed_id(id)).await?.into())
    }

    async fn pin(&self, id: &str, bundle: &str, version: i64) -> Answered<Cloud> {
        let patch = json!({ "provider_bundle_id": bundle, "provider_bundle_version": version });
        Ok(self.client().patch_cloud(typed_id(id), typed(&patch)).await?.into())
    }

    async fn delete_cloud(&self, id: &str) -> Answered<()> {
        Ok(self.client().delete_cloud(typed_id(id)).await?)
    }

    async fn page(&self, listing: Listing<'_>, limit: i32, cursor: Option<&str>) -> Answered<Page> {
        cursor.into_iter().for_each(|cursor| self.known.secret(cursor));
        /// Requests a page. A macro, because each listing has its own types for calls and cursors.
        macro_rules! page {
            ($call:expr, $row:expr) => {{
                let page = $call.limit(limit).cursor(cursor.map(Cursor::from_text)).await?;
                let next = page.next_cursor.map(|cursor| cursor.as_str().unwrap().to_owned());
                Ok(Page { rows: page.items.iter().map($row).collect(), next })
            }};
        }
        let client = self.client();
        match listing {
            Listing::Bundles => page!(client.list_provider_bundles(), |row| row.slug.to_string()),
            Listing::Clouds => page!(client.list_clouds(), |row| row.slug.to_string()),
            Listing::Versions(id) => {
                let call = client.list_provider_bundle_versions(typed_id(id));
                page!(call, |row| row.version.get().to_string())
            }
            Listing::Roster(id) => {
                let call = client.list_provider_bundle_clouds(typed_id(id));
                page!(call, |row| row.cloud_id.get().to_string())
            }
        }
    }
}

impl From<ProviderBundleResponse> for Bundle {
    fn from(bundle: ProviderBundleResponse) -> Self {
        Self {
            id: bundle.id.get().to_string(),
            display_name: bundle.display_name.as_str().to_owned(),
            latest_version: *bundle.latest_version.get(),
            package: bundle.provider_packages.get()[0].version.as_str().to_owned(),
        }
    }
}

impl From<CloudResponse> for Cloud {
    fn from(cloud: CloudResponse) -> Self {
        let bundle = cloud.provider_bundle_id.map(|id| id.get().to_string());
        Self {
            id: cloud.id.get().to_string(),
            pin: bundle
                .zip(cloud.provider_bundle_version.map(|version: VersionNumber| *version.get())),
            package: cloud.provider_packages.get()[0].version.as_str().to_owned(),
        }
    }
}

impl<E> From<client::Error<E>> for Refusal {
    fn from(error: client::Error<E>) -> Self {
        match DocumentedError::from_error(&error) {
            Some(DocumentedError::Unauthenticated(_)) => Self::Unauthenticated,
            Some(DocumentedError::PermissionDenied(_)) => Self::Denied,
            Some(
                DocumentedError::ProviderBundleNotFound(_) | DocumentedError::CloudNotFound(_),
            ) => Self::Missing,
            Some(
                DocumentedError::ProviderBundleSlugConflict(_)
                | DocumentedError::CloudSlugConflict(_),
            ) => Self::SlugTaken,
            Some(DocumentedError::ProviderBundleReferenced(problem)) => {
                Self::Referenced(problem.referencing_clouds)
            }
            Some(DocumentedError::ProviderBundleVersionUnknown(_)) => Self::NoSuchVersion,
            Some(DocumentedError::ProviderBundleUnavailable(_)) => Self::BundleUnavailable,
            Some(DocumentedError::InvalidCursor(_)) => Self::InvalidCursor,
            Some(DocumentedError::CursorBindingMismatch(_)) => Self::ForeignCursor,
            _ => Self::Other(format!("{error:?}")),
        }
    }
}
