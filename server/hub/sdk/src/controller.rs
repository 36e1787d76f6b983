//! Controllers over the objects of all tenants.
//!
//! kcp shows a provider these objects in a *virtual workspace*. Three things make it differ from an
//! ordinary cluster: each shard has its own, it only exists while a tenant on that shard has
//! enabled the provider, and objects of different tenants can have the same name.

use crate::provider::{KUBECONFIG_INTERVAL, own_cluster};
use crate::{Error, Provider};
use counterpart_hub_protocol::{
    ControlPlane, VirtualWorkspace, error_text, watch_config, watch_objects,
};
use futures::{FutureExt, Stream, StreamExt, stream};
use kube::core::{DeserializeGuard, ObjectMeta};
use kube::runtime::applier;
use kube::runtime::controller::{self, Action, Config};
use kube::runtime::reflector::{self, ObjectRef, store::Writer};
use kube::runtime::watcher::{self, Event};
use kube::{Api, Client, Resource, ResourceExt};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use std::borrow::Cow;
use std::convert::Infallible;
use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinSet;
use tokio::time::sleep;

const RETRY: Duration = Duration::from_secs(5);
/// For each shard.
const CONCURRENCY: u16 = 16;

impl Provider {
    /// Calls `reconcile` for each object of a kind, in all workspaces that have enabled the
    /// provider, whenever the object changes. Runs until the future is dropped.
    ///
    /// `reconcile` receives a client for the workspace of the object. After an error it is called
    /// again in five seconds. After an interruption, all objects are reconciled again.
    ///
    /// A generated type reads any object, even one that was stored under another definition: a
    /// missing required field is empty, so call `validate` if that matters. Objects that another
    /// type can't read are logged and skipped.
    ///
    /// The client can access your kinds, and those of the claims that the tenant has accepted.
    /// Expect 403 for a claim that is rejected or undecided. A panic counts as an error.
    ///
    /// A controller follows each shard that has tenants. It reconciles up to 16 objects at the same
    /// time on each shard.
    pub async fn control<K, F>(
        self,
        reconcile: impl Fn(K, Client) -> F + Clone + Send + Sync + 'static,
    ) where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
        F: Future<Output = Result<Action, Error>> + Send + 'static,
    {
        let slice =
            self.0.readiness.add_watch(format!("the endpoints of {}", K::plural(&())), None);
        loop {
            let (plane, export) =
                match self.plane().and_then(|plane| Ok((plane, self.export_name()?))) {
                    Ok(access) => access,
                    Err(error) => {
                        slice.fail(&error.to_string());
                        sleep(KUBECONFIG_INTERVAL).await;
                        continue;
                    }
                };
            let cluster = own_cluster(plane);
            let observe = |endpoints: Result<_, watcher::Error>| match endpoints {
                Ok(endpoints) => {
                    self.0.shards.update(endpoints);
                    slice.recover();
                }
                Err(error) => slice.fail(&error_text(&error)),
            };
            let work = |shard| self.clone().control_shard(shard, reconcile.clone()).boxed();
            tokio::select! {
                () = plane.follow_endpoints(&cluster, export, observe, work) => {}
                () = workspace_replaced(plane, &cluster) => {}
            }
        }
    }

    async fn control_shard<K, F>(
        self,
        shard: VirtualWorkspace,
        reconcile: impl Fn(K, Client) -> F + Clone + Send + Sync + 'static,
    ) where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
        F: Future<Output = Result<Action, Error>> + Send + 'static,
    {
        let (cache, writer) = reflector::store();
        let changes = self.watch_shard::<K>(&shard, writer).map(Ok::<_, Infallible>).boxed();
        let in_workspace = move |object: Arc<TenantObject<K>>, shard: Arc<VirtualWorkspace>| {
            let reconcile = reconcile.clone();
            let work = async move {
                match &object.content.0 {
                    Ok(content) => reconcile(content.clone(), shard.client(&object.cluster)).await,
                    Err(error) => {
                        tracing::warn!(%error, "an object does not fit its type, and is skipped");
                        Ok(Action::await_change())
                    }
                }
            };
            in_own_task(work).boxed()
        };
        let config = Config::default().concurrency(CONCURRENCY);
        let results = applier(
            in_workspace,
            |_, _, _| Action::requeue(RETRY),
            Arc::new(shard),
            cache,
            changes,
            config,
        );
        let mut results = results.boxed();
        while let Some(result) = results.next().await {
            if let Err(controller::Error::ReconcilerFailed(error, object)) = result {
                tracing::warn!(%error, %object, "an object is not reconciled yet");
            }
        }
    }

    /// Keeps the cache up to date, and yields each object that has to be reconciled.
    fn watch_shard<K>(
        &self,
        shard: &VirtualWorkspace,
        mut writer: Writer<TenantObject<K>>,
    ) -> impl Stream<Item = ObjectRef<TenantObject<K>>> + Send + use<K>
    where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
    {
        let state = self.0.readiness.add_watch(K::plural(&()).into_owned(), Some(shard.url()));
        watch_objects(Api::all(shard.client("*")), watch_config()).flat_map(move |event| {
            let mut changed = Vec::new();
            match event {
                Ok(event) => {
                    writer.apply_watcher_event(&event);
                    match event {
                        Event::Apply(object) => changed.push(ObjectRef::from_obj(&object)),
                        // The cache only has the objects of a new list when that is complete.
                        Event::InitDone => {
                            state.recover();
                            let objects = writer.as_reader().state();
                            changed.extend(
                                objects.iter().map(|object| ObjectRef::from_obj(&**object)),
                            );
                        }
                        Event::Init | Event::InitApply(_) | Event::Delete(_) => {}
                    }
                }
                Err(error) => state.fail(&error_text(&error)),
            }
            stream::iter(changed)
        })
    }
}

/// Returns when the kubeconfig names another workspace, because the provider was installed again.
async fn workspace_replaced(plane: &ControlPlane, cluster: &str) {
    while own_cluster(plane) == cluster {
        sleep(KUBECONFIG_INTERVAL).await;
    }
}

/// Runs the work in parallel with that for other objects, so that a panic ends only this attempt.
/// Dropping the future cancels the work.
async fn in_own_task(
    work: impl Future<Output = Result<Action, Error>> + Send + 'static,
) -> Result<Action, Error> {
    let mut task = JoinSet::new();
    task.spawn(work);
    match task.join_next().await {
        Some(Ok(outcome)) => outcome,
        _ => Err(Error::invalid("the controller", "its function has panicked")),
    }
}

/// An object under the name `<cluster>/<name>`. The cache of kube-rs identifies objects by
/// namespace and name, and would otherwise keep only one of the objects that several tenants have
/// named alike.
#[derive(Debug, Clone)]
struct TenantObject<K> {
    metadata: ObjectMeta,
    cluster: String,
    content: DeserializeGuard<K>,
}

impl<'de, K: Resource + DeserializeOwned> Deserialize<'de> for TenantObject<K> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let content = DeserializeGuard::<K>::deserialize(deserializer)?;
        let cluster = content.annotations().get("kcp.io/cluster").cloned().unwrap_or_default();
        let metadata = ObjectMeta {
            name: Some(format!("{cluster}/{}", content.name_any())),
            namespace: content.namespace(),
            resource_version: content.resource_version(),
            uid: content.uid(),
            ..ObjectMeta::default()
        };
        Ok(Self { metadata, cluster, content })
    }
}

impl<K: Resource<DynamicType = ()>> Resource for TenantObject<K> {
    type DynamicType = ();
    type Scope = K::Scope;

    fn kind((): &()) -> Cow<'_, str> {
        K::kind(&())
    }

    fn group((): &()) -> Cow<'_, str> {
        K::group(&())
    }

    fn version((): &()) -> Cow<'_, str> {
        K::version(&())
    }

    fn plural((): &()) -> Cow<'_, str> {
        K::plural(&())
    }

    fn meta(&self) -> &ObjectMeta {
        &self.metadata
    }

    fn meta_mut(&mut self) -> &mut ObjectMeta {
        &mut self.metadata
    }
}
