//! The keys of scoped tokens. They are Secrets of the control plane, so all replicas have the same
//! ones.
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

/// Time until a replaced Secret takes effect.
const PAGE_KEY_LIFETIME: Duration = Duration::from_mins(1);
/// A backend rejects all requests while the hub signs with its former token, so this is shorter.
const BACKEND_KEY_LIFETIME: Duration = Duration::from_secs(2);

#[derive(Clone)]
pub(crate) struct SigningKeys {
    plane: ControlPlane,
    pages: Recent<(), SigningKey>,
    /// By the logical cluster of their provider, which may have no token.
    backends: Recent<String, Option<SigningKey>>,
}

/// The Secret with the token of a provider is missing or still empty.
#[derive(Debug, thiserror::Error)]
#[error("the token of the provider is being replaced")]
struct TokenMissing;

impl SigningKeys {
    pub(crate) fn new(plane: ControlPlane) -> Self {
        Self {
            plane,
            pages: Recent::new(PAGE_KEY_LIFETIME, 1),
            backends: Recent::new(BACKEND_KEY_LIFETIME, 10_000),
        }
    }

    pub(crate) async fn for_pages(&self) -> Result<SigningKey, kube::Error> {
        self.pages.get_or_load((), Box::pin(self.read_page_key())).await
    }

    /// See [`is_token_missing`] for an error that the control plane is not to blame for.
    pub(crate) async fn for_backend(&self, cluster: &str) -> Result<SigningKey, kube::Error> {
        let read = Box::pin(self.read_backend_key(cluster));
        let key = self.backends.get_or_confirm(cluster.to_owned(), Option::is_some, read).await?;
        key.ok_or_else(|| kube::Error::Service(TokenMissing.into()))
    }

    async fn read_page_key(&self) -> Result<SigningKey, kube::Error> {
        let random = [Uuid::new_v4().into_bytes(), Uuid::new_v4().into_bytes()].concat();
        let data = Some([(PROPERTY.to_owned(), ByteString(random))].into());
        let secret = Secret { metadata: named(PAGE_SECRET), data, ..Default::default() };
        let secret = create_if_missing(&self.plane.namespaced(CONTROLLERS), &secret).await?;
        key_in(secret).ok_or_else(|| {
            kube::Error::Service(format!("the Secret `{PAGE_SECRET}` is empty").into())
        })
    }

    async fn read_backend_key(&self, cluster: &str) -> Result<Option<SigningKey>, kube::Error> {
        Ok(self.plane.namespaced(cluster).get_opt(TOKEN_SECRET).await?.and_then(key_in))
    }
}

/// Whether there is no key for a backend because its provider has no token at present.
pub(crate) fn is_token_missing(error: &kube::Error) -> bool {
    matches!(error, kube::Error::Service(cause) if cause.is::<TokenMissing>())
}

fn key_in(secret: Secret) -> Option<SigningKey> {
    let ByteString(bytes) = secret.data?.remove(PROPERTY)?;
    (!bytes.is_empty()).then(|| SigningKey::new(&bytes))
}
