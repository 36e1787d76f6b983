//! The errors of a portal.

use provider_bundles::prelude::*;

/// The error of the call that failed. It contains all details of the generated error.
#[derive(Debug, thiserror::Error)]
pub enum PortalError {
    #[error("cannot read the bundle: {0}")]
    GetBundle(client::Error<GetProviderBundleError>),
    #[error("cannot read the Cloud: {0}")]
    GetCloud(client::Error<GetCloudError>),
    #[error("cannot list the bundles: {0}")]
    ListBundles(client::Error<ListProviderBundlesError>),
    #[error("cannot list the Clouds: {0}")]
    ListClouds(client::Error<ListCloudsError>),
    #[error("cannot list the Clouds of the bundle: {0}")]
    ListBundleClouds(client::Error<ListProviderBundleCloudsError>),
    #[error("cannot list the versions of the bundle: {0}")]
    ListBundleVersions(client::Error<ListProviderBundleVersionsError>),
    #[error("cannot change the Cloud: {0}")]
    PatchCloud(client::Error<PatchCloudError>),
    /// The Cloud no longer uses the bundle.
    #[error("the Cloud no longer uses the bundle")]
    BundleChanged,
    /// The task that promoted the Cloud panicked. Whether the Cloud was changed is unknown.
    #[error("promoting the Cloud panicked; whether it was changed is unknown")]
    Panicked,
}

/// Lets `?` convert the errors of the generated client.
macro_rules! from_call {
    ($($error:ident => $variant:ident),+ $(,)?) => {$(
        impl From<client::Error<$error>> for PortalError {
            fn from(error: client::Error<$error>) -> Self {
                Self::$variant(error)
            }
        }
    )+};
}

from_call! {
    GetProviderBundleError => GetBundle,
    GetCloudError => GetCloud,
    ListProviderBundlesError => ListBundles,
    ListCloudsError => ListClouds,
    ListProviderBundleCloudsError => ListBundleClouds,
    ListProviderBundleVersionsError => ListBundleVersions,
    PatchCloudError => PatchCloud,
}
