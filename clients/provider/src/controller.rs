//! Controllers over the objects of all tenants.
//!
//! kcp shows a provider these objects in a *virtual workspace*. Two things make it differ from an ordinary cluster: it
//! only exists while at least one tenant has enabled the provider, and objects of different tenants can have the same
//! name.

use crate::{Error, Provider};
use counterpart_hub_protocol::kinds::APIExportEndpointSlice;
use futures::StreamExt;
use kube::core::{DeserializeGuard, ObjectMeta};
use kube::runtime::controller::{Action, Config};
use kube::runtime::wait::await_condition;
use kube::runtime::{Controller, watcher};
use kube::{Api, Client, Resource, ResourceExt};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Deserializer};
use std::borrow::Cow;
use std::fmt::Debug;
use std::sync::Arc;
use std::time::Duration;

const RETRY: Duration = Duration::from_secs(5);
const CONCURRENCY: u16 = 16;

impl Provider {
    /// Calls `reconcile` for each object of a kind, in all workspaces that have enabled the provider, whenever the object
    /// changes. Runs until the future is dropped.
    ///
    /// `reconcile` receives a client for the workspace of the object. After an error it is called again in five seconds.
    /// Objects that do not fit the type are logged and skipped.
    pub async fn control<K, F>(self, reconcile: impl Fn(K, Client) -> F + Clone + Send + Sync + 'static)
    where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
        F: Future<Output = Result<Action, Error>> + Send + 'static,
    {
        loop {
            let while_enabled = async {
                self.wait_for_endpoints(|count| count > 0).await?;
                let objects = Api::all(self.tenant_workspace("*").await?);
                tokio::select! {
                    () = self.run_controller(objects, reconcile.clone()) => Ok(()),
                    disabled = self.wait_for_endpoints(|count| count == 0) => disabled,
                }
            };
            if let Err(error) = while_enabled.await {
                tracing::warn!(%error, kind = %K::kind(&()), "a controller was interrupted");
                tokio::time::sleep(RETRY).await;
            }
        }
    }

    async fn wait_for_endpoints(&self, is_wanted: fn(usize) -> bool) -> Result<(), Error> {
        let condition =
            move |slice: Option<&APIExportEndpointSlice>| is_wanted(slice.map_or(0, |slice| slice.endpoints().len()));
        let waited = await_condition(self.slices(), self.export_name()?, condition).await;
        waited.map(drop).map_err(|error| kube::Error::Service(error.into()).into())
    }

    async fn run_controller<K, F>(
        &self,
        objects: Api<TenantObject<K>>,
        reconcile: impl Fn(K, Client) -> F + Clone + Send + Sync + 'static,
    ) where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned + Send + Sync + 'static,
        F: Future<Output = Result<Action, Error>> + Send + 'static,
    {
        let in_workspace = move |object: Arc<TenantObject<K>>, provider: Arc<Self>| {
            let reconcile = reconcile.clone();
            async move {
                match &object.content.0 {
                    Ok(content) => reconcile(content.clone(), provider.tenant_workspace(&object.cluster).await?).await,
                    Err(error) => {
                        tracing::warn!(%error, "an object does not fit its type, and is skipped");
                        Ok(Action::await_change())
                    }
                }
            }
        };
        Controller::new(objects, watcher::Config::default())
            .with_config(Config::default().concurrency(CONCURRENCY))
            .run(in_workspace, |_, _, _| Action::requeue(RETRY), Arc::new(self.clone()))
            .for_each(|result| async move {
                if let Err(error) = result {
                    tracing::warn!(error = &error as &dyn std::error::Error, "an object is not reconciled yet");
                }
            })
            .await;
    }
}

/// An object under the name `<cluster>/<name>`. The cache of kube-rs identifies objects by namespace and name, and would
/// otherwise keep only one of the objects that several tenants have named alike.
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
