//! Completes the permission claims of providers on kinds of other exports.

use crate::catalogue::Catalogue;
use counterpart_hub_protocol::ControlPlane;

/// Runs on the leader, until the future is dropped.
pub(crate) async fn complete_claims(_plane: ControlPlane, _catalogue: Catalogue) {
    std::future::pending::<()>().await;
}
