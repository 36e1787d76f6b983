//! The keys of scoped tokens. They are Secrets of the control plane, so all replicas have the same ones.
//!
//! | token | sent from, to | key |
//! |---|---|---|
//! | page token | a provider's page, the hub | a random one, which only the hub knows |
//! | backend token | the hub, a provider's backend | the token in that provider's kubeconfig |

use crate::platform::{CONTROLLERS, named};
use crate::provision::TOKEN_SECRET;
use crate::recent::Recent;
use counterpart_hub_protocol::token::SigningKey;
use counterpart_hub_protocol::{ControlPlane, create_if_missing};
use k8s_openapi::ByteString;
use k8s_openapi::api::core::v1::Secret;
use std::time::Duration;
use uuid::Uuid;

const PAGE_SECRET: &str = "page-token-key";
/// The property of both Secrets that holds the key.
const PROPERTY: &str = "token";

#[derive(Clone)]
pub(crate) struct SigningKeys {
    plane: ControlPlane,
    /// Keys by their workspace. They expire so that a replaced Secret takes effect.
    recent: Recent<String, SigningKey>,
}

impl SigningKeys {
    pub(crate) fn new(plane: ControlPlane) -> Self {
        Self { plane, recent: Recent::new(Duration::from_mins(1), 10_000) }
    }

    pub(crate) async fn for_pages(&self) -> Result<SigningKey, kube::Error> {
        self.cached(CONTROLLERS, async {
            let random = [Uuid::new_v4().into_bytes(), Uuid::new_v4().into_bytes()].concat();
            let data = Some([(PROPERTY.to_owned(), ByteString(random))].into());
            let secret = Secret { metadata: named(PAGE_SECRET), data, ..Default::default() };
            create_if_missing(&self.plane.namespaced(CONTROLLERS), &secret).await
        })
        .await
    }

    pub(crate) async fn for_backend(&self, cluster: &str) -> Result<SigningKey, kube::Error> {
        self.cached(cluster, async { self.plane.namespaced(cluster).get(TOKEN_SECRET).await }).await
    }

    async fn cached(
        &self,
        workspace: &str,
        read: impl Future<Output = Result<Secret, kube::Error>>,
    ) -> Result<SigningKey, kube::Error> {
        let workspace = workspace.to_owned();
        if let Some(key) = self.recent.get(&workspace) {
            return Ok(key);
        }
        let bytes = Box::pin(read).await?.data.and_then(|mut data| data.remove(PROPERTY));
        let missing = || kube::Error::Service(format!("the Secret with the key of `{workspace}` is empty").into());
        let key = SigningKey::new(&bytes.filter(|bytes| !bytes.0.is_empty()).ok_or_else(missing)?.0);
        self.recent.insert(workspace, key.clone());
        Ok(key)
    }
}
