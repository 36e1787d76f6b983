//! Helpers for portals that call the provider-bundle service.
//!
//! The generated [`Client`] has one method per operation. A [`Portal`] combines them:
//!
//! - [`Portal::create_bundle`] waits until the new bundle can be read, since access is granted a
//!   moment after its creation.
//! - [`Portal::bundles`] and the other lists return all pages.
//! - [`Portal::promote_all`] moves all Clouds of a bundle to another version, and reports the
//!   result for each.
//!
//! ```no_run
//! # async fn example(server: impl counterpart::client::IntoTransport) -> Result<(), Box<dyn std::error::Error>> {
//! use portal::{Portal, TargetVersion};
//!
//! let portal = Portal::connect(server, "the token");
//! let bundles = portal.bundles().await?;
//! let report = portal.promote_all(bundles[0].id, TargetVersion::Latest, |_| ()).await?;
//! println!("{report}");
//! # Ok(()) }
//! ```

mod create;
mod error;
mod listing;
mod promote;
mod report;
mod retry;

pub use self::create::CreateError;
pub use self::error::PortalError;
pub use self::promote::TargetVersion;
pub use self::report::{CloudResult, Progress, Promotion, Report};
pub use self::retry::RetryPolicy;

use counterpart::client::IntoTransport;
use provider_bundles::client::Client;
use provider_bundles::version;

/// Calls the service for one caller.
///
/// The creator of a bundle or a Cloud gets access to it a moment after its creation. `Portal` waits
/// for that access for up to 15 seconds. If another caller changes a Cloud while `Portal` is
/// changing it, `Portal` tries again for just as long. `Portal::with_retry` changes this time.
///
/// `Portal::promote_all` moves all Clouds of a bundle to another version of that bundle. It moves 4
/// Clouds at the same time, and `Portal::with_concurrency` changes this number.
#[derive(Debug, Clone)]
pub struct Portal {
    client: Client,
    retry: RetryPolicy,
    concurrency: usize,
}

impl Portal {
    /// Creates a portal that sends this bearer token. `server` is a base URL or a transport.
    pub fn connect(server: impl IntoTransport, token: impl Into<String>) -> Self {
        Self::with_client(Client::new(server, version::V1_0_0).with_bearer(token.into()))
    }

    /// Creates a portal with an existing client, for example one with other options.
    #[must_use]
    pub fn with_client(client: Client) -> Self {
        Self { client, retry: RetryPolicy::default(), concurrency: 4 }
    }

    /// Sets how long the portal waits for access to new records, and how often it repeats lost
    /// races.
    #[must_use]
    pub fn with_retry(self, retry: RetryPolicy) -> Self {
        Self { retry, ..self }
    }

    /// Sets how many Clouds are promoted at the same time. The minimum is 1.
    #[must_use]
    pub fn with_concurrency(self, concurrency: usize) -> Self {
        Self { concurrency: concurrency.max(1), ..self }
    }

    /// The generated client, for single operations.
    pub fn client(&self) -> &Client {
        &self.client
    }
}
