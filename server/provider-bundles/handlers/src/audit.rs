//! Records reads and denials in the audit log, each before its response is sent.

use counterpart::server::{AuditEntry, EventEntry, Transaction, Unavailable};
use counterpart_store::{AuditLog, StoreError};
use provider_bundles::prelude::*;

/// The contract's [`Audit`], backed by the stored log.
#[derive(Debug, Clone)]
pub struct AuditRecorder<L> {
    log: L,
}

impl<L: AuditLog> AuditRecorder<L> {
    pub fn new(log: L) -> Self {
        Self { log }
    }

    /// Appends an entry, if the contract requires one for this operation.
    pub(crate) async fn write(&self, entry: Option<AuditEntry>) -> Result<(), StoreError> {
        match entry {
            Some(entry) => self.log.append(entry.into()).await,
            None => Ok(()),
        }
    }
}

impl<L: AuditLog> Audit for AuditRecorder<L> {
    fn list_provider_bundles(
        &self,
        response: &ListProviderBundlesResponse,
    ) -> ListProviderBundlesAudit {
        let ListProviderBundlesResponse::Ok(page) = response;
        ListProviderBundlesAudit { item_count: count(&page.items) }
    }

    fn list_provider_bundle_clouds(
        &self,
        response: &ListProviderBundleCloudsResponse,
    ) -> ListProviderBundleCloudsAudit {
        let ListProviderBundleCloudsResponse::Ok(page) = response;
        ListProviderBundleCloudsAudit { item_count: count(&page.items) }
    }

    fn list_provider_bundle_versions(
        &self,
        response: &ListProviderBundleVersionsResponse,
    ) -> ListProviderBundleVersionsAudit {
        let ListProviderBundleVersionsResponse::Ok(page) = response;
        ListProviderBundleVersionsAudit { item_count: count(&page.items) }
    }

    fn list_clouds(&self, response: &ListCloudsResponse) -> ListCloudsAudit {
        let ListCloudsResponse::Ok(page) = response;
        ListCloudsAudit { item_count: count(&page.items) }
    }

    async fn append(&self, entry: AuditEntry) -> Result<(), Unavailable> {
        self.write(Some(entry)).await.map_err(|error| Unavailable::new(error.to_string()))
    }
}

/// The transaction of a create. Its audit row names the new object, in place of the platform that
/// was checked.
pub(crate) struct Creation<'a, T> {
    pub(crate) change: &'a mut T,
    pub(crate) object: &'static str,
    pub(crate) id: String,
}

impl<T: Transaction> Transaction for Creation<'_, T> {
    type Error = T::Error;

    async fn append(
        &mut self,
        audit: Option<AuditEntry>,
        event: Option<EventEntry>,
    ) -> Result<(), T::Error> {
        let audit = audit.map(|entry| AuditEntry {
            object: self.object,
            id: Some(self.id.clone()),
            ..entry
        });
        self.change.append(audit, event).await
    }
}

/// A page has at most 200 items.
fn count<T>(items: &[T]) -> i32 {
    i32::try_from(items.len()).unwrap_or(i32::MAX)
}
