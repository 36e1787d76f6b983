//! The keys that verify the tokens of the hub. The hub signs them with the token in the provider's
//! kubeconfig.

use crate::Provider;
use crate::provider::{KUBECONFIG_INTERVAL, lock};
use counterpart_hub_protocol::token::SigningKey;
use secrecy::{ExposeSecret, SecretString};
use std::sync::Mutex;
use std::time::{Duration, Instant};
use tokio::sync::Notify;

/// How long a replaced key stays valid. The pod may get a new token before each replica of the hub
/// signs with it.
const OVERLAP: Duration = Duration::from_mins(1);

#[derive(Default)]
pub(crate) struct Keys {
    state: Mutex<State>,
    /// Wakes the task that sends heartbeats.
    pub(crate) replaced: Notify,
}

#[derive(Default)]
struct State {
    token: Option<SecretString>,
    former: Option<FormerKey>,
}

struct FormerKey {
    key: SigningKey,
    expires: Instant,
}

impl Provider {
    /// The keys that are valid now; none without a kubeconfig.
    pub(crate) fn current_keys(&self) -> Vec<SigningKey> {
        let mut state = lock(&self.0.keys.state);
        let Some(token) = self.token() else { return Vec::new() };
        let present = signing_key(&token);
        if state.token.as_ref().map(ExposeSecret::expose_secret) != Some(token.expose_secret())
            && let Some(former) = state.token.replace(token)
        {
            tracing::info!("the token in the kubeconfig was replaced");
            state.former =
                Some(FormerKey { key: signing_key(&former), expires: Instant::now() + OVERLAP });
            self.0.keys.replaced.notify_one();
        }
        let former = state.former.iter().filter(|former| Instant::now() < former.expires);
        std::iter::once(present).chain(former.map(|former| former.key.clone())).collect()
    }

    /// Notices a new token without a request, so that the former one expires on time. Runs until
    /// the future is dropped.
    pub(crate) async fn follow_token(&self) {
        loop {
            self.current_keys();
            tokio::time::sleep(KUBECONFIG_INTERVAL).await;
        }
    }
}

fn signing_key(token: &SecretString) -> SigningKey {
    SigningKey::new(token.expose_secret().as_bytes())
}
