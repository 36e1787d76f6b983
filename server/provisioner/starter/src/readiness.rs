//! The checks behind `/readyz`.

use std::fmt;
use std::sync::Arc;

use counterpart_process::Probe;

use crate::resource_type::ResourceType;

/// Runs [`Resource::check_ready`](crate::Resource::check_ready) for each type of a provisioner. The
/// default has no checks.
#[derive(Clone, Default)]
pub struct Readiness(pub(crate) Vec<Arc<dyn ResourceType>>);

impl Probe for Readiness {
    async fn check_ready(&self) -> Result<(), &'static str> {
        for resource_type in &self.0 {
            if let Err(error) = resource_type.clone().run_readiness_check().await {
                tracing::warn!(%error, resource_type = resource_type.name(), "not ready");
                return Err(
                    "the system behind a type of resource cannot be used; the log has the reason",
                );
            }
        }
        Ok(())
    }

    async fn update_metrics(&self) {}
}

impl fmt::Debug for Readiness {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.0.iter().map(|resource_type| resource_type.name())).finish()
    }
}
