//! The errors of a portal.

use provider_bundles::prelude::*;
use std::fmt;

/// The error of the call that failed. It contains all details of the generated error.
#[derive(Debug)]
pub enum PortalError {
    GetBundle(client::Error<GetProviderBundleError>),
    GetCloud(client::Error<GetCloudError>),
    ListBundles(client::Error<ListProviderBundlesError>),
    ListClouds(client::Error<ListCloudsError>),
    ListBundleClouds(client::Error<ListProviderBundleCloudsError>),
    ListBundleVersions(client::Error<ListProviderBundleVersionsError>),
    PatchCloud(client::Error<PatchCloudError>),
    /// The Cloud no longer uses the bundle.
    BundleChanged,
    /// The task that promoted the Cloud panicked. Whether the Cloud was changed is unknown.
    Panicked,
}

impl fmt::Display for PortalError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::GetBundle(error) => write!(f, "cannot read the bundle: {error}"),
            Self::GetCloud(error) => write!(f, "cannot read the Cloud: {error}"),
            Self::ListBundles(error) => write!(f, "cannot list the bundles: {error}"),
            Self::ListClouds(error) => write!(f, "cannot list the Clouds: {error}"),
            Self::ListBundleClouds(error) => {
                write!(f, "cannot list the Clouds of the bundle: {error}")
            }
            Self::ListBundleVersions(error) => {
                write!(f, "cannot list the versions of the bundle: {error}")
            }
            Self::PatchCloud(error) => write!(f, "cannot change the Cloud: {error}"),
            Self::BundleChanged => f.write_str("the Cloud no longer uses the bundle"),
            Self::Panicked => {
                f.write_str("promoting the Cloud panicked; whether it was changed is unknown")
            }
        }
    }
}

impl std::error::Error for PortalError {}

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
