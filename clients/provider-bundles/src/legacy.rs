//! Earlier names of renamed items, which keep older programs compiling. See `docs/upgrading.md`.

#![allow(deprecated, reason = "the items refer to each other")]

use std::time::Duration;

use provider_bundles::client::Client;
use provider_bundles::types::{ProviderBundleCloudRef, ProviderBundleId};

use crate::{Portal, PortalError, RetryPolicy};

#[doc(hidden)]
#[deprecated = "use `CloudResult`"]
pub type Fate = crate::CloudResult;
#[doc(hidden)]
#[deprecated = "use `Promotion`"]
pub type Outcome = crate::Promotion;
#[doc(hidden)]
#[deprecated = "use `TargetVersion`"]
pub type To = crate::TargetVersion;

// Not an alias, because the fields were renamed too.
#[doc(hidden)]
#[deprecated = "use `RetryPolicy`"]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Patience {
    pub first: Duration,
    pub longest: Duration,
    pub whole: Duration,
}

impl Default for Patience {
    fn default() -> Self {
        let policy = RetryPolicy::default();
        Self { first: policy.first_pause, longest: policy.max_pause, whole: policy.timeout }
    }
}

impl Portal {
    #[doc(hidden)]
    #[deprecated = "use `with_client`"]
    pub fn over(client: Client) -> Self {
        Self::with_client(client)
    }

    #[doc(hidden)]
    #[deprecated = "use `with_retry`"]
    #[must_use]
    pub fn with_patience(self, Patience { first, longest, whole }: Patience) -> Self {
        self.with_retry(RetryPolicy { first_pause: first, max_pause: longest, timeout: whole })
    }

    #[doc(hidden)]
    #[deprecated = "use `bundle_clouds`"]
    pub async fn roster(
        &self,
        bundle: ProviderBundleId,
    ) -> Result<Vec<ProviderBundleCloudRef>, PortalError> {
        self.bundle_clouds(bundle).await
    }
}
