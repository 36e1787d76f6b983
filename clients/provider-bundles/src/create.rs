//! Creates bundles and Clouds, and waits until they can be read.

use crate::Portal;
use provider_bundles::prelude::*;
use provider_bundles::types::{
    CloudCreateRequest, CloudResponse, ProviderBundleCreateRequest, ProviderBundleResponse,
};
use std::fmt;

/// Why a new bundle or Cloud cannot be used yet.
#[derive(Debug)]
pub enum CreateError<T, C, G> {
    /// The request to create it failed.
    Create(client::Error<C>),
    /// It was created, but reading it failed.
    Read { created: Box<T>, error: client::Error<G> },
    /// It was created, but the caller still had no access at the end of the timeout.
    NotReadable(Box<T>),
}

impl<T, C, G> fmt::Display for CreateError<T, C, G> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Create(error) => write!(f, "creation failed: {error}"),
            Self::Read { error, .. } => write!(f, "created, but cannot be read: {error}"),
            Self::NotReadable(_) => {
                f.write_str("created, but the caller did not get access in time")
            }
        }
    }
}

impl<T: fmt::Debug, C: fmt::Debug, G: fmt::Debug> std::error::Error for CreateError<T, C, G> {}

impl Portal {
    /// Creates a bundle, and waits until the caller can read it.
    pub async fn create_bundle(
        &self,
        body: ProviderBundleCreateRequest,
    ) -> Result<
        ProviderBundleResponse,
        CreateError<ProviderBundleResponse, CreateProviderBundleError, GetProviderBundleError>,
    > {
        let created =
            self.client.create_provider_bundle(body).await.map_err(CreateError::Create)?;

        let mut wait = self.retry.begin();
        loop {
            let error = match self.client.get_provider_bundle(created.id).await {
                Ok(readable) => return Ok(readable),
                Err(error) => error,
            };
            if !matches!(error.problem(), Some(GetProviderBundleError::PermissionDenied(_))) {
                return Err(CreateError::Read { created: Box::new(created), error });
            }
            if !wait.pause().await {
                return Err(CreateError::NotReadable(Box::new(created)));
            }
        }
    }

    /// Creates a Cloud, and waits until the caller can read it.
    pub async fn create_cloud(
        &self,
        body: CloudCreateRequest,
    ) -> Result<CloudResponse, CreateError<CloudResponse, CreateCloudError, GetCloudError>> {
        let created = self.client.create_cloud(body).await.map_err(CreateError::Create)?;

        let mut wait = self.retry.begin();
        loop {
            let error = match self.client.get_cloud(created.id).await {
                Ok(readable) => return Ok(readable),
                Err(error) => error,
            };
            if !matches!(error.problem(), Some(GetCloudError::PermissionDenied(_))) {
                return Err(CreateError::Read { created: Box::new(created), error });
            }
            if !wait.pause().await {
                return Err(CreateError::NotReadable(Box::new(created)));
            }
        }
    }
}
