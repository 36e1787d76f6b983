//! The five steps of `init`.

mod export;
mod removed_fields;
mod upgrade;
mod workspace;

use crate::schemas::{kind_name, versions};
use crate::{Error, Provider};
use counterpart_hub_protocol::kinds::{
    APIExport, APIExportEndpointSlice, APIResourceSchema, EndpointSliceSpec, ExportReference,
};
use counterpart_hub_protocol::{create_if_missing, if_found, is_unavailable};
use hub_crds::CatalogEntry;
use k8s_openapi::api::rbac::v1::{ClusterRole, ClusterRoleBinding, Subject};
use kube::api::{DeleteParams, Patch, PatchParams};
use kube::{Api, Resource, ResourceExt};
use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fmt::Debug;
use std::time::{Duration, Instant};

/// The owner of the fields that `init` applies. Fields and list items of other owners stay as they
/// are.
const MANAGER: &str = "counterpart-provider";
/// The annotation in which kcp records the path of an export's workspace.
const PATH: &str = "kcp.io/path";
const RBAC: &str = "rbac.authorization.k8s.io";
/// The pause after a failed attempt doubles from the first value to the second.
const FIRST_PAUSE: Duration = Duration::from_millis(100);
const LONGEST_PAUSE: Duration = Duration::from_secs(2);
/// How long even a caller that does not want to wait gives kcp to notice a new export.
const CACHE_DELAY: Duration = Duration::from_secs(30);

/// Settings of [`Provider::bootstrap_with`]. By default it does not wait for the control plane, and
/// refuses to lose data.
///
/// ```
/// use counterpart_provider::BootstrapOptions;
/// use std::time::Duration;
///
/// let options = BootstrapOptions::default().wait(Duration::from_secs(60));
/// ```
#[derive(Debug, Clone, Default)]
pub struct BootstrapOptions {
    wait: Duration,
    allows_data_loss: bool,
    keeps_removed_kinds: bool,
}

impl BootstrapOptions {
    /// Tries again for this long while the control plane is unavailable, or the workspace of the
    /// provider is not complete yet.
    #[must_use]
    pub fn wait(self, wait: Duration) -> Self {
        Self { wait, ..self }
    }

    /// Applies the manifest as it is, even if it removes a field from tenants' objects, or makes
    /// them unreadable by dropping a stored version.
    #[must_use]
    pub fn allow_data_loss(self) -> Self {
        Self { allows_data_loss: true, ..self }
    }

    /// Keeps exporting kinds that the manifest doesn't define, and warns instead of failing. This
    /// lets a release start after a rollback from one that added a kind.
    ///
    /// [`allow_data_loss`](Self::allow_data_loss) takes precedence, and removes these kinds.
    #[must_use]
    pub fn keep_removed_kinds(self) -> Self {
        Self { keeps_removed_kinds: true, ..self }
    }
}

/// Passes on what the steps have to tell, and only once although they may be repeated.
struct Progress<R> {
    report: R,
    told: BTreeSet<String>,
}

impl<R: FnMut(&str, &str)> Progress<R> {
    fn done(&mut self, kind: &str, name: &str) {
        if self.told.insert(format!("{kind} {name}")) {
            (self.report)(kind, name);
        }
    }

    fn warn(&mut self, warnings: impl IntoIterator<Item = String>) {
        for warning in warnings {
            if self.told.insert(warning.clone()) {
                tracing::warn!("{warning}");
            }
        }
    }
}

impl Provider {
    /// Creates or updates, in this order: the schemas, their export, its endpoint slice, the grant
    /// to bind it, and the catalogue entry. The entry is last, so tenants only see a provider that
    /// they can enable.
    ///
    /// It is safe to call this again, also after an interruption. `report` receives kind and name
    /// of each object that is up to date, and warnings go to the log.
    ///
    /// If the kubeconfig is that of another workspace, or the manifest would make objects of
    /// tenants unreadable, this fails before it changes anything. A field that the manifest removes
    /// stays in the schema as optional, with a warning.
    ///
    /// Schemas cannot change, so the name of each contains a digest of the content. The export has
    /// the permission claims of the manifest. Resources that others have added to it are kept.
    pub async fn bootstrap_with(
        &self,
        options: &BootstrapOptions,
        report: impl FnMut(&str, &str),
    ) -> Result<(), Error> {
        let mut progress = Progress { report, told: BTreeSet::new() };
        progress.warn(self.0.manifest.warnings()?);
        let schemas = self.0.manifest.parse_schemas()?;
        let start = Instant::now();
        let mut pause = FIRST_PAUSE;
        loop {
            match self
                .run_steps(&schemas, options, &mut progress)
                .await
                .map_err(|error| self.advise(error))
            {
                // kcp checks a slice against a cache, which lacks the export right after its
                // creation.
                Err(error)
                    if error.to_string().contains("no permission to bind")
                        && start.elapsed() < CACHE_DELAY => {}
                Err(error) if may_pass(&error) && start.elapsed() < options.wait => {
                    progress.warn([format!("waiting for the workspace of the provider: {error}")]);
                }
                outcome => return outcome,
            }
            tokio::time::sleep(pause).await;
            pause = LONGEST_PAUSE.min(pause * 2);
        }
    }

    /// All that kcp says about a revoked token is "Unauthorized".
    fn advise(&self, mut error: Error) -> Error {
        if let Error::ControlPlane(cause) = &mut error
            && let kube::Error::Api(status) = &mut **cause
            && status.code == 401
        {
            let advice = self.kubeconfig_advice();
            status.message =
                format!("{}; if the token has been replaced, {advice}", status.message);
        }
        error
    }

    async fn run_steps(
        &self,
        schemas: &[APIResourceSchema],
        options: &BootstrapOptions,
        progress: &mut Progress<impl FnMut(&str, &str)>,
    ) -> Result<(), Error> {
        self.check_workspace().await?;
        let upgrade = self.examine_upgrade(schemas).await?.permit(schemas, options)?;
        progress.warn(upgrade.warnings);
        let mut entry = self.0.entry.clone();
        if let Some(declared) = &mut entry.spec.api_export {
            for schema in &upgrade.schemas {
                self.create_schema(schema).await?;
                progress.done("APIResourceSchema", &schema.name_any());
            }
            let export = self.apply_export(declared, &upgrade.schemas, upgrade.kept).await?;
            progress.done("APIExport", &declared.name);
            progress.warn(export::settle_claims(declared, &export));
            self.create_slice(&export).await?;
            progress.done("APIExportEndpointSlice", &declared.name);
            let grant = format!("kedge:providers:bind:{}", declared.name);
            progress.warn(self.withdrawn_grants(&grant).await?);
            self.apply_bind_grant(&grant, &declared.name).await?;
            progress.done("ClusterRoleBinding", &grant);
        }
        self.apply::<CatalogEntry>(self.name(), entry.to_json()).await?;
        progress.done("CatalogEntry", self.name());
        Ok(())
    }

    async fn create_schema(&self, schema: &APIResourceSchema) -> Result<(), Error> {
        let present =
            create_if_missing(&Api::all(self.own_workspace()), schema).await.map_err(|error| {
                let is_invalid = is_invalid_object(&error);
                let error = Error::from(error);
                if is_invalid {
                    Error::invalid(format_args!("the definition of `{}`", kind_name(schema)), error)
                } else {
                    error
                }
            })?;
        if content(&present) == content(schema) {
            return Ok(());
        }
        let reason = "it already exists with different content, and schemas are immutable; give \
                      the new schema a different name";
        Err(Error::invalid(format_args!("schema `{}`", schema.name_any()), reason))
    }

    /// When a tenant binds an export, kcp updates the slices that have the same path as the
    /// binding. It accepts one without a path, but leaves it empty. The reference of a slice cannot
    /// change, so a slice with another is replaced.
    async fn create_slice(&self, export: &APIExport) -> Result<(), Error> {
        let name = export.name_any();
        let path = export.annotations().get(PATH).ok_or_else(|| {
            Error::invalid(
                format_args!("export `{name}`"),
                format_args!("kcp has not set the annotation `{PATH}`"),
            )
        })?;
        let export = ExportReference { path: path.clone(), name: name.clone() };
        let slice = APIExportEndpointSlice::new(&name, EndpointSliceSpec { export });
        if create_if_missing(&self.slices(), &slice).await?.spec != slice.spec {
            if_found(self.slices().delete(&name, &DeleteParams::default()).await)?;
            create_if_missing(&self.slices(), &slice).await?;
        }
        Ok(())
    }

    /// A warning for each subject that the grant has now and will lose, since its list is replaced
    /// as a whole.
    async fn withdrawn_grants(&self, name: &str) -> Result<Vec<String>, Error> {
        let present =
            if_found(Api::<ClusterRoleBinding>::all(self.own_workspace()).get(name).await)?;
        let mut subjects = present.and_then(|binding| binding.subjects).unwrap_or_default();
        subjects.retain(|subject| {
            subject.kind != "Group" || !self.0.manifest.bind_groups.contains(&subject.name)
        });
        let describe = |Subject { kind, name: subject, .. }| {
            format!(
                "{kind} `{subject}` loses the right to bind the API: {name} only keeps the groups \
                 in --bind-groups"
            )
        };
        Ok(subjects.into_iter().map(describe).collect())
    }

    /// `name` is that of the role and of its binding.
    async fn apply_bind_grant(&self, name: &str, export: &str) -> Result<(), Error> {
        let permission = json!({
            "apiGroups": ["apis.kcp.io"],
            "resources": ["apiexports"],
            "resourceNames": [export],
            "verbs": ["bind"],
        });
        self.apply::<ClusterRole>(name, json!({ "rules": [permission] })).await?;
        let groups = self.0.manifest.bind_groups.iter();
        let subjects: Vec<_> = groups
            .map(|group| json!({ "apiGroup": RBAC, "kind": "Group", "name": group }))
            .collect();
        let role = json!({ "apiGroup": RBAC, "kind": "ClusterRole", "name": name });
        self.apply::<ClusterRoleBinding>(name, json!({ "roleRef": role, "subjects": subjects }))
            .await?;
        Ok(())
    }

    async fn apply<K>(&self, name: &str, mut object: Value) -> Result<K, Error>
    where
        K: Resource<DynamicType = ()> + Clone + Debug + DeserializeOwned,
    {
        object["apiVersion"] = K::api_version(&()).into();
        object["kind"] = K::kind(&()).into();
        object["metadata"]["name"] = name.into();
        let objects = Api::<K>::all(self.own_workspace());
        Ok(objects.patch(name, &PatchParams::apply(MANAGER).force(), &Patch::Apply(object)).await?)
    }
}

/// The parts of a schema that decide which objects are valid, and how they are stored. The control
/// plane adds defaults to the others.
fn content(schema: &APIResourceSchema) -> Value {
    let describe = |version: &Value| {
        json!([
            version["name"],
            version["schema"],
            version["storage"] == true,
            version["served"] != false
        ])
    };
    let versions: Vec<_> = versions(schema).iter().map(describe).collect();
    json!([
        schema.spec["scope"],
        schema.spec["names"]["kind"],
        schema.spec["conversion"]["webhook"],
        versions
    ])
}

/// Whether an error may end by itself. In a new workspace, the token, its role and the kind
/// CatalogEntry take effect one after the other.
fn may_pass(error: &Error) -> bool {
    let Error::ControlPlane(error) = error else { return false };
    match &**error {
        kube::Error::Api(status) if matches!(status.code, 403 | 404 | 409) => {
            !is_invalid_object(error)
        }
        other => is_unavailable(other),
    }
}

/// The admission plugins of kcp reject invalid objects with 403. Unlike a missing permission, their
/// reason begins with the path of a field.
fn is_invalid_object(error: &kube::Error) -> bool {
    let kube::Error::Api(status) = error else { return false };
    let reason = status
        .message
        .split_once("forbidden: ")
        .map_or("", |(_, reason)| reason.trim_start_matches('['));
    let names_field = reason.starts_with("spec")
        || reason.starts_with("metadata")
        || reason.contains("Invalid value");
    status.code == 422 || (status.code == 403 && names_field)
}
