//! Composes the hub from its settings, and starts it.

use crate::catalogue::{Catalogue, publish, watch_entries, watch_providers};
use crate::handlers::Handlers;
use crate::leader::Candidate;
use crate::platform::{connect, install};
use crate::provision::Provisioner;
use crate::proxy::Front;
use crate::settings::Settings;
use counterpart::server::Options;
use counterpart_hub_protocol::ControlPlane;
use counterpart_identity::TokenVerifier;
use counterpart_process::{ApiDocument, Application, Failure, HttpServer, Metrics, Probe};
use futures::future::join;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::task::JoinSet;

/// The document that clients are written against: the contract with all shorthands expanded.
const DOCUMENT: &str = include_str!("../../../../generated/hub/openapi.json");
const RETRY_INTERVAL: Duration = Duration::from_secs(2);

/// A hub that accepts requests until it is [stopped](Self::stop).
#[derive(Debug)]
pub struct RunningServer {
    address: SocketAddr,
    http: HttpServer,
    background: JoinSet<()>,
    candidate: Candidate,
}

impl RunningServer {
    /// The address that it listens on, with the port that was chosen for port 0.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Completes running requests within the drain timeout. Work on the control plane is interrupted; the next hub goes on
    /// with it.
    pub async fn stop(mut self) {
        tracing::info!("shutting down");
        self.http.drain().await;
        self.background.shutdown().await;
        self.candidate.resign().await;
        tracing::info!("server stopped");
    }
}

/// Starts a hub. It accepts requests when this returns, even if the control plane does not respond yet. `/readyz` tells
/// when the catalogue is complete.
pub async fn start(settings: Settings) -> Result<RunningServer, Failure> {
    let plane = connect(&settings.kubeconfig).await?;
    let verifier = TokenVerifier::open_for(settings.keys, settings.expected, settings.principal_type)?;
    let listener = TcpListener::bind(&*settings.listen).await;
    let listener =
        listener.map_err(|error| Failure::new(format!("cannot listen on {:?}: {error}", settings.listen)))?;
    let address = listener.local_addr()?;
    let catalogue = Catalogue::new(settings.provider_hosts);
    let mut options = Options::default();
    options.deadline = Some(settings.limits.request_timeout);
    let handlers = Handlers::new(plane.clone(), catalogue.clone(), settings.limits.request_timeout)?;
    let application = Application {
        service: Front(handlers.into_service(verifier.clone(), options)),
        document: ApiDocument::new(DOCUMENT)?,
        probe: CatalogueProbe(catalogue.clone()),
        metrics: Metrics::new(|_| {}),
        limits: settings.limits,
    };
    let mut background = JoinSet::new();
    background.spawn(verifier.watch());
    let candidate = Candidate::new(&plane);
    background.spawn(control(plane, catalogue, candidate.clone(), settings.provider_server_url));
    tracing::info!(%address, "listening");
    Ok(RunningServer { address, http: HttpServer::start(listener, application), background, candidate })
}

/// Works on the control plane, after everything that all providers need has been created.
async fn control(plane: ControlPlane, catalogue: Catalogue, candidate: Candidate, provider_server_url: Option<String>) {
    while let Err(failure) = install(&plane).await {
        tracing::warn!(%failure, "the platform is not complete yet");
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
    tracing::info!("the platform is complete");
    let provisioner = Provisioner::new(plane.clone(), provider_server_url);
    tokio::join!(
        watch_providers(plane.clone(), catalogue.clone()),
        watch_entries(plane.clone(), catalogue.clone()),
        Box::pin(candidate.lead(|| join(provisioner.clone().run(), publish(plane.clone(), catalogue.clone())))),
    );
}

#[derive(Debug)]
struct CatalogueProbe(Catalogue);

impl Probe for CatalogueProbe {
    async fn check_ready(&self) -> Result<(), &'static str> {
        if self.0.is_loaded() { Ok(()) } else { Err("the catalogue has not been read yet") }
    }
    async fn update_metrics(&self) {}
}
