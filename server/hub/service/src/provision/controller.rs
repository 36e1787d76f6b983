//! Reconciles a provider whenever its object, its token or one of its kubeconfigs changes.
//!
//! The number of watches does not depend on the number of providers.

use super::{Provisioner, RETRY, TOKEN_SECRET, secret, token_export};
use crate::monitor::WatchReport;
use crate::platform::CONTROLLERS;
use counterpart_hub_protocol::{VirtualWorkspace, error_text, watch_config, watch_objects};
use futures::{Stream, StreamExt, stream};
use hub_crds::Provider;
use k8s_openapi::api::core::v1::Secret;
use kube::runtime::applier;
use kube::runtime::controller::{self, Action, Config};
use kube::runtime::reflector::store::Writer;
use kube::runtime::reflector::{self, ObjectRef, Store};
use kube::runtime::watcher::{self, Event};
use kube::{Api, ResourceExt};
use parking_lot::{Mutex, MutexGuard};
use std::collections::{HashMap, HashSet};
use std::convert::Infallible;
use std::sync::Arc;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};

/// Providers that are reconciled at the same time. A new leader reconciles all, which must not
/// flood the control plane.
const CONCURRENCY: u16 = 16;

/// The logical clusters whose token the watch has shown, so that it will also show the deletion.
#[derive(Clone, Default)]
pub(super) struct WatchedTokens(Arc<Mutex<HashSet<String>>>);

impl WatchedTokens {
    pub(super) fn lock(&self) -> MutexGuard<'_, HashSet<String>> {
        self.0.lock()
    }
}

/// The providers that wait for a reconciliation.
struct Queue {
    providers: Store<Provider>,
    sender: UnboundedSender<ObjectRef<Provider>>,
}

/// A kind of Secret, with the key that connects one to its provider.
#[derive(Clone, Copy)]
enum Subject<'a> {
    /// The key is the name of the provider.
    Kubeconfig,
    /// The key is the id of the provider's logical cluster.
    Token(&'a WatchedTokens),
}

impl Provisioner {
    /// Reconciles all objects whenever they change. Runs until the future is dropped.
    pub(crate) async fn run(self) {
        let (providers, writer) = reflector::store();
        let (sender, mut receiver) = unbounded_channel();
        let queue = Queue { providers: providers.clone(), sender };
        let reconcile = |provider: Arc<Provider>, provisioner: Arc<Self>| {
            Box::pin(async move { provisioner.reconcile(&provider).await })
        };
        let requests =
            stream::poll_fn(move |context| receiver.poll_recv(context)).map(Ok::<_, Infallible>);
        let config = Config::default().concurrency(CONCURRENCY);
        let results = applier(
            reconcile,
            |_, _, _| Action::requeue(RETRY),
            Arc::new(self.clone()),
            providers,
            requests,
            config,
        );
        let report = |name| self.watches.report(name);
        let copies = async {
            if let Some(pods) = &self.pods {
                queue
                    .follow_secrets(pods.secrets.clone(), Subject::Kubeconfig, report("copies"))
                    .await;
            }
        };
        tokio::join!(
            Box::pin(log_failures(results)),
            Box::pin(queue.follow_providers(self.objects(), writer, report("provisioner"))),
            Box::pin(queue.follow_secrets(
                self.originals.secrets.clone(),
                Subject::Kubeconfig,
                report("kubeconfigs")
            )),
            Box::pin(copies),
            Box::pin(self.follow_tokens(&queue)),
        );
    }

    async fn follow_tokens(&self, queue: &Queue) {
        while let Err(error) = token_export::install(&self.plane).await {
            tracing::warn!(
                error = error_text(&error),
                "the export for the tokens of providers does not exist yet"
            );
            tokio::time::sleep(RETRY).await;
        }
        let mut report = self.watches.report("token_endpoints");
        let observe = |endpoints: Result<Vec<VirtualWorkspace>, watcher::Error>| match endpoints {
            Ok(_) => report.works(),
            Err(error) => report.fails(&error),
        };
        let follow = |shard: VirtualWorkspace| {
            let report = self.watches.report("tokens").at(shard.url());
            queue.follow_secrets(
                Api::all(shard.client("*")),
                Subject::Token(&self.watched_tokens),
                report,
            )
        };
        self.plane.follow_endpoints(CONTROLLERS, token_export::NAME, observe, follow).await;
    }
}

impl Queue {
    async fn follow_providers(
        &self,
        objects: Api<Provider>,
        mut writer: Writer<Provider>,
        mut report: WatchReport,
    ) {
        let mut events = Box::pin(watch_objects(objects, watch_config()));
        while let Some(event) = events.next().await {
            let Some(event) = report.observe(event) else { continue };
            writer.apply_watcher_event(&event);
            match event {
                Event::Apply(provider) => self.add(&provider),
                // The store has the objects of a list only now.
                Event::InitDone => self.add_all(|_| true),
                Event::Init | Event::InitApply(_) | Event::Delete(_) => {}
            }
        }
    }

    async fn follow_secrets(
        &self,
        secrets: Api<Secret>,
        subject: Subject<'_>,
        mut report: WatchReport,
    ) {
        // Resource versions by key. A new list is compared with them, since the changes before it
        // have no events.
        let mut known = HashMap::new();
        let mut listed = HashMap::new();
        let mut events = Box::pin(watch_objects(secrets, subject.selection()));
        while let Some(event) = events.next().await {
            match report.observe(event) {
                Some(Event::Init) => listed.clear(),
                Some(Event::InitApply(secret)) => {
                    listed.extend(
                        subject.key_of_secret(&secret).map(|key| (key, secret.resource_version())),
                    );
                }
                Some(Event::InitDone) => {
                    known.keys().for_each(|key: &String| subject.forget(key));
                    listed.keys().for_each(|key| subject.remember(key));
                    let is_same = |key: &str| {
                        listed.get(key).is_some_and(|version| known.get(key) == Some(version))
                    };
                    self.add_all(|provider| {
                        !subject.key_of_provider(provider).is_some_and(is_same)
                    });
                    known = std::mem::take(&mut listed);
                }
                Some(Event::Apply(secret)) => {
                    let Some(key) = subject.key_of_secret(&secret) else { continue };
                    subject.remember(&key);
                    self.add_all(|provider| subject.key_of_provider(provider) == Some(&key));
                    known.insert(key, secret.resource_version());
                }
                Some(Event::Delete(secret)) => {
                    let Some(key) = subject.key_of_secret(&secret) else { continue };
                    subject.forget(&key);
                    self.add_all(|provider| subject.key_of_provider(provider) == Some(&key));
                    known.remove(&key);
                }
                None => {}
            }
        }
    }

    fn add_all(&self, is_concerned: impl Fn(&Provider) -> bool) {
        self.providers
            .state()
            .iter()
            .filter(|provider| is_concerned(provider))
            .for_each(|provider| self.add(provider));
    }

    fn add(&self, provider: &Provider) {
        // The receiver lives as long as the queue.
        let _ = self.sender.send(ObjectRef::from_obj(provider));
    }
}

impl Subject<'_> {
    fn selection(self) -> watcher::Config {
        match self {
            Self::Kubeconfig => watch_config().labels(&secret::selector()),
            Self::Token(_) => watch_config().fields(&format!("metadata.name={TOKEN_SECRET}")),
        }
    }

    fn key_of_secret(self, secret: &Secret) -> Option<String> {
        match self {
            Self::Kubeconfig => secret.labels().get(secret::PROVIDER).cloned(),
            Self::Token(_) if secret.metadata.namespace.as_deref() != Some("default") => None,
            Self::Token(_) => secret.annotations().get("kcp.io/cluster").cloned(),
        }
    }

    fn key_of_provider(self, provider: &Provider) -> Option<&str> {
        match self {
            Self::Kubeconfig => provider.metadata.name.as_deref(),
            Self::Token(_) => provider.status.as_ref()?.workspace_cluster.as_deref(),
        }
    }

    fn remember(self, key: &str) {
        if let Self::Token(watched) = self {
            watched.lock().insert(key.to_owned());
        }
    }

    fn forget(self, key: &str) {
        if let Self::Token(watched) = self {
            watched.lock().remove(key);
        }
    }
}

async fn log_failures<T>(
    results: impl Stream<Item = Result<T, controller::Error<kube::Error, Infallible>>>,
) {
    let mut results = Box::pin(results);
    while let Some(result) = results.next().await {
        match result {
            // A deleted provider can still be in the queue.
            Ok(_) | Err(controller::Error::ObjectNotFound(_)) => {}
            Err(error) => {
                tracing::warn!(error = error_text(&error), "a provider is not reconciled yet");
            }
        }
    }
}
