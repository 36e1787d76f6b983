//! Composes the hub from its settings, and starts it.

use crate::catalogue::{Catalogue, publish, watch_entries, watch_providers};
use crate::claims::complete_claims;
use crate::handlers::Handlers;
use crate::health::HealthChecker;
use crate::leader::Candidate;
use crate::monitor::{Monitor, Watches};
use crate::platform::{connect, install};
use crate::provision::Provisioner;
use crate::proxy::{Front, PassThrough, Permit};
use crate::settings::Settings;
use crate::tenants::{UserNameRule, allows_reserved_names};
use counterpart_hub_protocol::{ControlPlane, error_text};
use counterpart_identity::TokenVerifier;
use counterpart_process::{ApiDocument, Application, Failure, HttpServer};
use futures::future::join4;
use std::net::SocketAddr;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinSet;

/// The document that clients are written against: the contract with all shorthands expanded.
const DOCUMENT: &str = include_str!("../../../../generated/hub/openapi.json");
const RETRY_INTERVAL: Duration = Duration::from_secs(1);
/// kcp refuses requests to a new workspace for a moment, so only an installation that takes longer
/// deserves a warning.
const WARNING_INTERVAL: Duration = Duration::from_secs(15);

/// A hub that accepts requests until it is [stopped](Self::stop).
#[derive(Debug)]
pub struct RunningServer {
    address: SocketAddr,
    http: HttpServer,
    shutdown_delay: Duration,
    /// Dropping it ends the watches that the hub passes on.
    passed_watches: watch::Sender<()>,
    background: JoinSet<()>,
    candidate: Candidate,
}

impl RunningServer {
    /// The address that it listens on, with the port that was chosen for port 0.
    pub fn address(&self) -> SocketAddr {
        self.address
    }

    /// Waits for the shutdown delay, and completes running requests within the drain timeout. Work
    /// on the control plane is interrupted; the next hub goes on with it.
    pub async fn stop(mut self) {
        tracing::info!("shutting down");
        // Requests that arrive during the delay still need the pass-through.
        let end_watches = async {
            tokio::time::sleep(self.shutdown_delay).await;
            drop(self.passed_watches);
        };
        tokio::join!(self.http.drain(), end_watches);
        self.background.shutdown().await;
        self.candidate.resign().await;
        tracing::info!("server stopped");
    }
}

/// Starts a hub. It accepts requests when this returns, even if the control plane does not respond
/// yet. `/readyz` tells when the catalogue is complete.
pub async fn start(settings: Settings) -> Result<RunningServer, Failure> {
    let plane = connect(&settings.kubeconfig).await?;
    let rules = settings.token_rules.clone().for_header_bytes(settings.limits.header_bytes);
    let verifier =
        TokenVerifier::open_with(settings.keys.clone(), settings.expected.clone(), rules)?;
    let listener = TcpListener::bind(&*settings.listen).await;
    let listener = listener.map_err(|error| {
        Failure::new(format!("cannot listen on {:?}: {error}", settings.listen))
    })?;
    let address = listener.local_addr()?;
    let catalogue = Catalogue::new(settings.provider_hosts.clone());
    let handlers = Handlers::new(plane.clone(), catalogue.clone(), verifier.clone(), &settings)?;
    let health = handlers.health.clone();
    let service = handlers.into_service(&settings);
    let passed_watches = watch::Sender::new(());
    let pass_through = PassThrough::new(plane.clone(), Permit::held_by(&passed_watches), &settings);
    let front = Front::new(service, pass_through, &settings);
    warn_of_unsafe_settings(&settings);
    let provisioner = Provisioner::new(plane.clone(), settings.provider_server_url.clone())
        .with_settings(&settings)
        .await?;
    let candidate = Candidate::new(&plane);
    let monitor = Monitor::new(catalogue.clone(), candidate.clone());
    let application = Application {
        service: front,
        document: ApiDocument::with_problem_type_base(
            DOCUMENT,
            settings.problem_type_base.clone(),
        )?,
        probe: monitor.clone(),
        metrics: monitor.metrics(),
        limits: settings.limits,
    };
    let mut background = JoinSet::new();
    background.spawn(verifier.watch());
    background.spawn(control(
        plane,
        catalogue,
        candidate.clone(),
        provisioner,
        health,
        monitor.watches.clone(),
    ));
    background.spawn(monitor.check_control_plane());
    tracing::info!(%address, "listening");
    let shutdown_delay = settings.shutdown_delay;
    let http = HttpServer::builder().idle_timeout(settings.idle_timeout);
    Ok(RunningServer {
        address,
        http: http.shutdown_delay(shutdown_delay).start(listener, application),
        shutdown_delay,
        passed_watches,
        background,
        candidate,
    })
}

fn warn_of_unsafe_settings(settings: &Settings) {
    let mut urls = [&settings.public_url, &settings.provider_server_url].into_iter().flatten();
    if urls.any(|url| url.starts_with("http://")) {
        tracing::warn!(
            "kubeconfigs for an `http://` address have the token in their server URL, since \
             kubectl sends none without TLS; use `https://` in --public-url and \
             --provider-server-url"
        );
    }

    if allows_reserved_names(UserNameRule::new(settings).prefix()) {
        tracing::warn!(
            "the issuer can name a user `kcp-admin`, or like the account of the hub; the hub \
             refuses such a token, but at kcp's own address it administers the workspaces of that \
             account; set --username-prefix and kcp's --oidc-username-prefix to the same text, \
             such as `oidc:`"
        );
    }

    if allows_reserved_names(&settings.groups_prefix) {
        tracing::warn!(
            "the issuer can name a group `system:kcp:admin` or `system:masters`; the hub refuses \
             such a token, but at kcp's own address it administers every workspace; set \
             --groups-prefix and kcp's --oidc-groups-prefix to the same text, such as `oidc:`"
        );
    }
}

/// Works on the control plane, after everything that all providers need has been created.
async fn control(
    plane: ControlPlane,
    catalogue: Catalogue,
    candidate: Candidate,
    provisioner: Provisioner,
    health: HealthChecker,
    watches: Watches,
) {
    install_patiently(&plane).await;
    let provisioner = provisioner.with_watches(watches.clone());
    let work_of_leader = || {
        let statuses = publish(plane.clone(), catalogue.clone());
        let claims = complete_claims(plane.clone(), catalogue.clone());
        join4(provisioner.clone().run(), statuses, claims, health.retry_failed_checks())
    };
    tokio::join!(
        watch_providers(plane.clone(), catalogue.clone(), watches.clone()),
        Box::pin(watch_entries(plane.clone(), catalogue.clone(), watches.clone())),
        Box::pin(candidate.lead(work_of_leader)),
    );
}

async fn install_patiently(plane: &ControlPlane) {
    let mut quiet_since = Instant::now();
    while let Err(error) = install(plane).await {
        if quiet_since.elapsed() >= WARNING_INTERVAL {
            tracing::warn!(error = error_text(&*error), "the platform is not complete yet");
            quiet_since = Instant::now();
        }
        tokio::time::sleep(RETRY_INTERVAL).await;
    }
    tracing::info!("the platform is complete");
}
