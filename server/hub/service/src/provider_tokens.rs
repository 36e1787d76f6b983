//! The tokens of providers' accounts, which the control plane has issued and can verify.

use crate::recent::Recent;
use crate::tenants::{Objection, TokenGate};
use counterpart_hub_protocol::ControlPlane;
use hub_crds::CatalogEntry;
use kube::Resource;
use std::time::Duration;

/// How long a token counts as valid. This is far less than the 30 seconds between two heartbeats,
/// so that a revoked token is noticed at the next one, and only spares the control plane from a
/// provider that sends many more.
const MEMORY: Duration = Duration::from_secs(5);

/// The access of a token to a provider's workspace.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Access {
    Granted,
    /// The token is for another workspace, or claims a reserved name.
    Denied,
    /// The token is not valid at all.
    Invalid,
}

/// Verifies tokens by sending a request with them. Clones share their memory.
#[derive(Clone)]
pub(crate) struct ProviderTokens {
    plane: ControlPlane,
    gate: TokenGate,
    /// Digests of tokens, with the cluster that each has access to.
    granted: Recent<([u8; 32], String), ()>,
}

impl ProviderTokens {
    pub(crate) fn new(plane: ControlPlane, gate: TokenGate) -> Self {
        Self { plane, gate, granted: Recent::new(MEMORY, 10_000) }
    }

    /// Whether the token can read the catalogue entry of a provider in the provider's own
    /// workspace.
    pub(crate) async fn access(
        &self,
        token: &str,
        cluster: &str,
        provider: &str,
        request_id: &str,
    ) -> Result<Access, kube::Error> {
        let key = (digest(token), cluster.to_owned());
        if self.granted.get(&key).is_some() {
            return Ok(Access::Granted);
        }
        match self.gate.objection(token, Some(request_id)).await? {
            Some(Objection::InvalidToken) => return Ok(Access::Invalid),
            Some(_) => return Ok(Access::Denied),
            None => {}
        }

        let path = format!("{}/{provider}", CatalogEntry::url_path(&(), None));
        let refusal = match self.plane.get_as(token, cluster, &path).await {
            Ok(_) => {
                self.granted.insert(key, ());
                return Ok(Access::Granted);
            }
            Err(kube::Error::Api(status)) if status.code == 401 => Access::Invalid,
            Err(kube::Error::Api(status)) if matches!(status.code, 403 | 404) => Access::Denied,
            Err(error) => return Err(error),
        };
        // A starting kcp refuses every account in these ways. The token is only to blame if the hub
        // can read the entry.
        self.plane.objects::<CatalogEntry>(cluster).get(provider).await?;
        Ok(refusal)
    }
}

fn digest(token: &str) -> [u8; 32] {
    let mut digest = [0; 32];
    digest.copy_from_slice(ring::digest::digest(&ring::digest::SHA256, token.as_bytes()).as_ref());
    digest
}
