//! Types of resources whose names and settings are only known at run time.

use std::sync::Arc;
use std::time::Duration;

use counterpart::JsonObject;
use counterpart_process::Failure;
use provisioner::types::{Action, Change, Kind};
use serde_json::{Map, Value};

use crate::effect::Effect;
use crate::resource_type::{
    INSPECTION_LIMIT, ResourceType, Step, Success, Work, applied, check_resolved, inspected,
    planned_removal, planned_with_placeholders, wanted_settings,
};
use crate::settings::read_settings;
use crate::target::Target;

/// Like [`Resource`](crate::Resource), for a type that a program reads from its configuration.
///
/// Settings and outputs are JSON objects, so the implementation has to refuse unknown settings
/// itself. It also describes its plans itself, which suits systems that have plans of their own.
/// The rules of `Resource` about errors, secrets and cancellation apply.
pub trait DynamicResource: Send + Sync + 'static {
    /// The category of the type in the catalogue.
    fn kind(&self) -> Kind;

    /// The name of the type in the catalogue.
    fn name(&self) -> &str;

    /// Checks and describes a creation or an update. Must not change the resource.
    ///
    /// It is not called while a setting is not known yet; the effect is then unknown.
    fn plan(
        &self,
        target: &Target,
        action: Action,
        settings: Map<String, Value>,
    ) -> impl Future<Output = Result<Planned, Failure>> + Send;

    /// Is called instead of [`plan`](Self::plan) while a setting is not known yet, with the others.
    /// It can [report a fingerprint](Target::report_fingerprint). Must not change the resource.
    fn plan_unresolved(
        &self,
        target: &Target,
        known: Map<String, Value>,
    ) -> impl Future<Output = Result<(), Failure>> + Send {
        let _ = (target, known);
        std::future::ready(Ok(()))
    }

    /// The names of the settings whose values a plan must not show, even if the catalogue does not
    /// mark them.
    fn sensitive_settings(&self) -> impl Future<Output = Result<Vec<String>, Failure>> + Send {
        std::future::ready(Ok(Vec::new()))
    }

    /// Like [`sensitive_settings`](Self::sensitive_settings), which is the default, for types that
    /// need the known settings to find out. It's called after a successful plan. Return `None` to
    /// treat every setting as sensitive.
    fn sensitive_settings_with(
        &self,
        target: &Target,
        known: Map<String, Value>,
    ) -> impl Future<Output = Result<Option<Vec<String>>, Failure>> + Send {
        let _ = (target, known);
        async { self.sensitive_settings().await.map(Some) }
    }

    /// Returns the names in `given` that aren't settings of this type. It's called after a failed
    /// plan, and their values are hidden, since one may be a misspelled sensitive setting.
    fn undeclared_settings(
        &self,
        given: Vec<String>,
    ) -> impl Future<Output = Result<Vec<String>, Failure>> + Send {
        let _ = given;
        std::future::ready(Ok(Vec::new()))
    }

    /// Tells users what [`remove`](Self::remove) would delete; `None` if there is nothing. Must not
    /// change the resource.
    fn plan_removal(
        &self,
        target: &Target,
    ) -> impl Future<Output = Result<Option<String>, Failure>> + Send;

    /// Creates the resource, or changes it to these settings, and returns its outputs.
    fn apply(
        &self,
        target: &Target,
        action: Action,
        settings: Map<String, Value>,
    ) -> impl Future<Output = Result<Map<String, Value>, Failure>> + Send;

    /// Removes the resource. Must succeed if it does not exist.
    fn remove(&self, target: &Target) -> impl Future<Output = Result<(), Failure>> + Send;

    /// Reads the present state; `None` if the resource does not exist. An error makes the state
    /// unknown.
    fn inspect(
        &self,
        target: &Target,
    ) -> impl Future<Output = Result<Option<Inspected>, Failure>> + Send;

    /// The time for all inspections of a request with this type. The default is 20 seconds.
    /// `counterpart-control` learns of a longer time and waits; other control planes may not.
    fn inspection_limit(&self) -> Duration {
        INSPECTION_LIMIT
    }

    /// Checks that the system behind the resources can be used. After an error, `/readyz` responds
    /// with status 503.
    fn check_ready(&self) -> impl Future<Output = Result<(), Failure>> + Send {
        std::future::ready(Ok(()))
    }
}

/// The result of [`DynamicResource::plan`].
#[derive(Debug, Clone)]
pub struct Planned {
    text: String,
    effect: Effect,
}

impl Planned {
    /// The text follows the id of the resource, as in `shop-db` `will change: the disk grows`.
    pub fn new(text: impl Into<String>, effect: Effect) -> Self {
        Self { text: text.into(), effect }
    }
}

/// The result of [`DynamicResource::inspect`] for a resource that exists.
#[derive(Debug, Clone)]
pub struct Inspected {
    settings: Map<String, Value>,
    damage: Vec<String>,
}

impl Inspected {
    /// The settings that can be read, and texts as those of
    /// [`Resource::damage`](crate::Resource::damage).
    pub fn new(settings: Map<String, Value>, damage: Vec<String>) -> Self {
        Self { settings, damage }
    }
}

pub(crate) struct Dynamic<D>(pub(crate) D);

impl<D: DynamicResource> Dynamic<D> {
    async fn plan(&self, change: &Change, target: &Target) -> Result<Success, Failure> {
        if !change.unresolved_fields.is_empty() {
            if let Some(settings) = &change.spec {
                let mut known: Map<String, Value> = read_settings(settings)?;
                known.retain(|name, _| !change.unresolved_fields.contains(name));
                self.0.plan_unresolved(target, known).await?;
            }
            let planned = planned_with_placeholders(change, target, Effect::Unknown);
            return self.name_sensitive(change, target, planned).await;
        }
        let Some(settings) = wanted_settings(change)? else {
            return Ok(planned_removal(target, self.0.plan_removal(target).await?));
        };
        let Planned { text, effect } =
            self.0.plan(target, change.action, read_settings(settings)?).await?;
        self.name_sensitive(change, target, Success::planned(target, &text, effect)).await
    }

    /// Like the effect, the output `x-sensitive` only reaches a control plane that has asked for
    /// effects.
    async fn name_sensitive(
        &self,
        change: &Change,
        target: &Target,
        mut planned: Success,
    ) -> Result<Success, Failure> {
        let mut known: Map<String, Value> =
            change.spec.as_ref().map(read_settings).transpose()?.unwrap_or_default();
        let all = known.keys().cloned().collect();
        known.retain(|name, _| !change.unresolved_fields.contains(name));

        let names = self.0.sensitive_settings_with(target, known).await?.unwrap_or(all);
        planned.extensions.x_sensitive = (!names.is_empty()).then_some(names);
        Ok(planned)
    }

    async fn apply(&self, change: &Change, target: &Target) -> Result<Success, Failure> {
        check_resolved(change)?;
        let outputs = match wanted_settings(change)? {
            Some(settings) => self.0.apply(target, change.action, read_settings(settings)?).await?,
            None => self.0.remove(target).await.map(|()| Map::new())?,
        };
        applied(change, target, &outputs)
    }
}

impl<D: DynamicResource> ResourceType for Dynamic<D> {
    fn kind(&self) -> Kind {
        self.0.kind()
    }

    fn name(&self) -> &str {
        self.0.name()
    }

    fn inspection_limit(&self) -> Duration {
        self.0.inspection_limit()
    }

    fn run_change(
        self: Arc<Self>,
        step: Step,
        change: Change,
        target: Target,
    ) -> Work<Result<Success, Failure>> {
        Box::pin(async move {
            match step {
                Step::Plan => self.plan(&change, &target).await,
                Step::Apply => self.apply(&change, &target).await,
            }
        })
    }

    fn run_inspection(
        self: Arc<Self>,
        requested: JsonObject,
        target: Target,
    ) -> Work<Result<Option<JsonObject>, Failure>> {
        Box::pin(async move {
            let Some(Inspected { settings, damage }) = self.0.inspect(&target).await? else {
                return Ok(None);
            };
            let requested = requested.members().into_iter().map(|(name, _)| name).collect();
            inspected(settings, &requested, &damage).map(Some)
        })
    }

    fn find_sensitive_settings(
        self: Arc<Self>,
        given: Vec<String>,
    ) -> Work<Result<Vec<String>, Failure>> {
        Box::pin(async move {
            let mut names = self.0.sensitive_settings().await?;
            names.extend(self.0.undeclared_settings(given).await?);
            Ok(names)
        })
    }

    fn run_readiness_check(self: Arc<Self>) -> Work<Result<(), Failure>> {
        Box::pin(async move { self.0.check_ready().await })
    }
}
