//! Heartbeats, which tell the hub that the provider runs.

use crate::{Error, Provider};
use counterpart_core::formats::ip_address::is_loopback;
use counterpart_hub_protocol::error_text;
use hub::client::Client;
use hub::counterpart::client::ReqwestTransport;
use hub::types::{Heartbeat, ProviderName};
use reqwest::{Certificate, Url};
use secrecy::{ExposeSecret, SecretString};
use std::fmt;
use std::path::Path;
use std::time::Duration;
use tokio::time::timeout;

const INTERVAL: Duration = Duration::from_secs(30);
const TIMEOUT: Duration = Duration::from_secs(5);
/// The first pause after a failure. It doubles up to [`INTERVAL`].
const FIRST_RETRY: Duration = Duration::from_secs(1);

/// The hub to which [`Provider::serve_with`] sends heartbeats.
///
/// ```no_run
/// # fn example() -> Result<(), counterpart_provider::Error> {
/// let hub = counterpart_provider::Hub::new("https://hub.internal").with_authority("authority.pem".as_ref())?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone)]
pub struct Hub {
    url: String,
    token: Option<SecretString>,
    trust: Trust,
}

#[derive(Clone)]
enum Trust {
    System,
    Authorities(Vec<Certificate>),
    Anybody,
}

impl Hub {
    /// A hub at this base URL. For `https`, the authorities of the system are trusted, or those of
    /// `SSL_CERT_FILE`. If the server of the kubeconfig has the same origin, its authority is
    /// trusted too. `HTTP_PROXY` and `HTTPS_PROXY` apply unless the host is a loopback address.
    pub fn new(url: &str) -> Self {
        Self { url: url.to_owned(), token: None, trust: Trust::System }
    }

    /// Sends this token. If the hub rejects it, the token of the kubeconfig is tried as well.
    #[must_use]
    pub fn with_token(self, token: &str) -> Self {
        Self { token: Some(token.into()), ..self }
    }

    /// Trusts only the certificates in a PEM file. Fails if it has none.
    pub fn with_authority(self, path: &Path) -> Result<Self, Error> {
        let pem = counterpart_files::read_pem(path)
            .map_err(|error| Error::invalid(path.display(), error))?;
        let certificates = Certificate::from_pem_bundle(pem.as_bytes())
            .ok()
            .filter(|certificates| !certificates.is_empty());
        let certificates = certificates
            .ok_or_else(|| Error::invalid(path.display(), "expected PEM certificates"))?;
        Ok(Self { trust: Trust::Authorities(certificates), ..self })
    }

    /// Accepts any certificate. Whoever can intercept the connection then gets the token of the
    /// provider.
    #[must_use]
    pub fn without_verification(self) -> Self {
        Self { trust: Trust::Anybody, ..self }
    }

    /// `of_kubeconfig` are certificates in DER that add to those of the system.
    fn transport(&self, of_kubeconfig: &[Vec<u8>]) -> Result<ReqwestTransport, Error> {
        let url = Url::parse(&self.url).ok();
        let is_local = url.as_ref().and_then(Url::host_str).is_some_and(is_loopback);
        let builder = reqwest::Client::builder();
        // A proxy would see the token, and can't reach this machine's loopback address anyway.
        let builder = if is_local { builder.no_proxy() } else { builder };
        let builder = match &self.trust {
            Trust::System if of_kubeconfig.is_empty() && !is_local => {
                return Ok(ReqwestTransport::new(&self.url));
            }
            // Many containers have no certificates to load.
            _ if url.is_some_and(|url| url.scheme() == "http") => builder.tls_certs_only([]),
            Trust::System => builder
                .tls_certs_merge(of_kubeconfig.iter().flat_map(|der| Certificate::from_der(der))),
            Trust::Authorities(certificates) => builder.tls_certs_only(certificates.clone()),
            Trust::Anybody => {
                tracing::warn!("the certificate of the hub is not verified");
                builder.tls_danger_accept_invalid_certs(true)
            }
        };
        ReqwestTransport::with_builder(builder, &self.url).map_err(|error| {
            Error::invalid("invalid CA certificate for the hub", error_text(&error))
        })
    }
}

/// The URL may contain a password.
impl fmt::Debug for Hub {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Hub").finish_non_exhaustive()
    }
}

impl Provider {
    /// Sends a heartbeat at once, about every 30 seconds, and with each new token. Only returns if
    /// a setting is invalid.
    pub(crate) async fn send_heartbeats(&self, hub: Option<Hub>) -> Result<(), Error> {
        let Some(hub) = hub else { return std::future::pending().await };
        let name = ProviderName::new(self.name());
        let name = name.map_err(|error| {
            Error::invalid(format_args!("invalid provider name `{}`", self.name()), error)
        })?;
        let version = self.0.entry.spec.version.clone();
        let heartbeat = Heartbeat { version, status: Some("serving".to_owned()) };
        let mut authority = self.authority_for(&hub).unwrap_or_default();
        let mut transport = hub.transport(&authority)?;
        let mut retry = FIRST_RETRY;
        loop {
            // The kubeconfig may appear or change at any time.
            if let Some(present) = self.authority_for(&hub).filter(|present| *present != authority)
            {
                transport = hub.transport(&present)?;
                authority = present;
            }
            let tokens: Vec<_> = hub.token.iter().cloned().chain(self.token()).collect();
            let pause = match send(&transport, &name, &heartbeat, &tokens).await {
                Ok(()) => {
                    retry = FIRST_RETRY;
                    INTERVAL
                }
                Err(error) => {
                    tracing::warn!(error, "a heartbeat failed");
                    let next = INTERVAL.min(retry * 2);
                    std::mem::replace(&mut retry, next)
                }
            };
            // Providers that were started together should not all call at the same moment.
            let pause = pause.mul_f64(0.9 + fastrand::f64() / 10.0);
            if timeout(pause, self.0.keys.replaced.notified()).await.is_ok() {
                retry = FIRST_RETRY;
            }
        }
    }

    /// The certificates in the kubeconfig, if its server is this hub.
    fn authority_for(&self, hub: &Hub) -> Option<Vec<Vec<u8>>> {
        let config = self.plane().ok()?.config_without_credentials()?;
        let server = Url::parse(&config.cluster_url.to_string()).ok()?;
        let hub = Url::parse(&hub.url).ok()?;
        (server.origin() == hub.origin()).then(|| config.root_cert.unwrap_or_default())
    }
}

/// Tries one token after the other, while the hub rejects them.
async fn send(
    transport: &ReqwestTransport,
    name: &ProviderName,
    heartbeat: &Heartbeat,
    tokens: &[SecretString],
) -> Result<(), String> {
    let mut failure = "there is no token; mount the kubeconfig, or set KEDGE_HUB_TOKEN".to_owned();
    for token in tokens {
        let client = Client::new(transport.clone()).with_provider(token.expose_secret());
        let call = client.heartbeat_provider(name.clone(), heartbeat.clone());
        let Err(error) = call.with_deadline(TIMEOUT).await else { return Ok(()) };
        failure = error_text(&error);
        if failure.contains("invalid peer certificate") {
            failure.push_str(
                "; name a private authority of the hub in --hub-ca-file (KEDGE_HUB_CA_FILE)",
            );
        }
        if !error.status().is_some_and(|status| matches!(status.as_u16(), 401 | 403)) {
            break;
        }
    }
    Err(failure)
}
