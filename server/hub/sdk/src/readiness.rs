//! `/readyz`: whether the provider can do its work now.

use crate::Provider;
use crate::provider::lock;
use axum::extract::{Request, State};
use axum::http::{Method, StatusCode};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use hub_crds::CatalogEntry;
use kube::Api;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, Weak};
use std::time::{Duration, Instant};

/// The page is public, so its callers share one request to the control plane for this long.
const PROBE_LIFETIME: Duration = Duration::from_secs(1);
const PROBE_TIMEOUT: Duration = Duration::from_secs(3);

/// The error is shown to any caller, so it has no details.
type Verdict = Result<(), &'static str>;

#[derive(Default)]
pub(crate) struct Readiness {
    /// By their subject, with one for each shard.
    watches: Mutex<BTreeMap<String, Vec<Weak<AtomicBool>>>>,
    last_probe: tokio::sync::Mutex<Option<Probe>>,
}

struct Probe {
    verdict: Verdict,
    at: Instant,
}

/// The state of one watch, which counts for the readiness until it is dropped.
pub(crate) struct WatchState {
    subject: String,
    is_broken: Arc<AtomicBool>,
}

impl Readiness {
    /// `subject` and `shard` name the watch in the log.
    pub(crate) fn add_watch(&self, subject: String, shard: Option<&str>) -> WatchState {
        let name = shard.map_or_else(|| subject.clone(), |shard| format!("{subject} at {shard}"));
        let is_broken = Arc::default();
        let mut all = lock(&self.watches);
        let watches = all.entry(subject).or_default();
        watches.retain(|watch| watch.strong_count() > 0);
        watches.push(Arc::downgrade(&is_broken));
        WatchState { subject: name, is_broken }
    }

    /// One working shard suffices, since an unready provider is taken from the tenants of all
    /// shards.
    fn has_broken_subject(&self) -> bool {
        lock(&self.watches).values().any(|watches| {
            let mut shards = watches.iter().filter_map(Weak::upgrade).peekable();
            shards.peek().is_some() && shards.all(|is_broken| is_broken.load(Ordering::Relaxed))
        })
    }
}

impl WatchState {
    /// Only the first error of an interruption is a warning.
    pub(crate) fn fail(&self, error: &str) {
        if self.is_broken.swap(true, Ordering::Relaxed) {
            tracing::debug!(error, "the watch for {} is still interrupted", self.subject);
        } else {
            tracing::warn!(
                error,
                "the watch for {} is interrupted, and will be resumed",
                self.subject
            );
        }
    }

    pub(crate) fn recover(&self) {
        if self.is_broken.swap(false, Ordering::Relaxed) {
            tracing::info!("the watch for {} is resumed", self.subject);
        }
    }
}

/// Middleware that serves `/readyz` unless the routes have that path.
pub(crate) async fn serve_readiness(
    State(provider): State<Provider>,
    request: Request,
    routes: Next,
) -> Response {
    let is_for_readiness = request.uri().path() == "/readyz"
        && matches!(*request.method(), Method::GET | Method::HEAD);
    let response = routes.run(request).await;
    if !is_for_readiness || response.status() != StatusCode::NOT_FOUND {
        return response;
    }
    match provider.check_ready().await {
        Ok(()) => "ready\n".into_response(),
        Err(reason) => (StatusCode::SERVICE_UNAVAILABLE, format!("{reason}\n")).into_response(),
    }
}

impl Provider {
    async fn check_ready(&self) -> Verdict {
        self.plane().map_err(|_| "the provider has no kubeconfig")?;
        let mut last = self.0.readiness.last_probe.lock().await;
        let probe = match last.take() {
            Some(probe) if probe.at.elapsed() < PROBE_LIFETIME => probe,
            _ => Probe { verdict: self.probe().await, at: Instant::now() },
        };
        last.insert(probe).verdict?;
        if self.0.readiness.has_broken_subject() {
            Err("the watch of a controller is interrupted")
        } else {
            Ok(())
        }
    }

    async fn probe(&self) -> Verdict {
        let entries = Api::<CatalogEntry>::all(self.own_workspace());
        match tokio::time::timeout(PROBE_TIMEOUT, entries.get_opt(self.name())).await {
            Ok(Ok(Some(_))) => Ok(()),
            Ok(Ok(None)) => Err("the provider has no catalogue entry; run `init`"),
            Ok(Err(kube::Error::Api(status))) if matches!(status.code, 401 | 403) => {
                Err("the control plane rejects the token of the provider")
            }
            _ => Err("the control plane is unavailable"),
        }
    }
}
