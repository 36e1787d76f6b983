//! Heartbeats, and the watch for a replaced kubeconfig.

use crate::provider::read_config;
use crate::{Error, Provider};
use hub_v2::client::Client;
use hub_v2::counterpart::client::ReqwestTransport;
use hub_v2::operations::HeartbeatProviderRequest;
use hub_v2::types::{Heartbeat, ProviderName};
use secrecy::ExposeSecret;
use std::time::Duration;
use tokio::time::{sleep, timeout};

const INTERVAL: Duration = Duration::from_secs(30);
const TIMEOUT: Duration = Duration::from_secs(5);
/// The first pause after a failure. It doubles up to [`INTERVAL`].
const FIRST_RETRY: Duration = Duration::from_secs(1);

impl Provider {
    /// Sends a heartbeat at once, and then about every 30 seconds. Only returns if the provider has an invalid name.
    pub(crate) async fn send_heartbeats(&self, hub_url: &str) -> Error {
        let name = match ProviderName::new(self.name()) {
            Ok(name) => name,
            Err(error) => return Error::invalid(format_args!("the name `{}`", self.name()), error),
        };
        let body = Heartbeat { version: self.0.entry.spec.version.clone(), status: Some("serving".to_owned()) };
        let request = HeartbeatProviderRequest { name, body };
        let client = Client::new(ReqwestTransport::new(hub_url)).with_provider(self.0.token.expose_secret());
        let mut retry = FIRST_RETRY;
        loop {
            let failure = match timeout(TIMEOUT, client.heartbeat_provider(&request)).await {
                Ok(result) => result.err().map(|error| error.to_string()),
                Err(elapsed) => Some(elapsed.to_string()),
            };
            let pause;
            (pause, retry) = failure.map_or((INTERVAL, FIRST_RETRY), |error| {
                tracing::warn!(error, "a heartbeat failed");
                (retry, INTERVAL.min(retry * 2))
            });
            // Providers that were started together should not all call at the same moment.
            sleep(pause.mul_f64(0.9 + fastrand::f64() / 10.0)).await;
        }
    }

    /// Returns when the kubeconfig has another token. All clients and controllers have the old one, so the program ends,
    /// and is restarted with the new one.
    pub(crate) async fn token_replaced(&self) -> Error {
        loop {
            sleep(TIMEOUT).await;
            let token = read_config(&self.0.kubeconfig).await.ok().and_then(|config| config.auth_info.token);
            if token.is_some_and(|token| token.expose_secret() != self.0.token.expose_secret()) {
                return Error::invalid(self.0.kubeconfig.display(), "the token was replaced; restart the provider");
            }
        }
    }
}
