//! A [`Resource`] without its associated types, so that one provisioner can have several.

use std::collections::BTreeSet;
use std::pin::Pin;
use std::sync::Arc;
use std::time::Duration;

use counterpart::JsonObject;
use counterpart_process::Failure;
use counterpart_provisioner_protocol::types::{InspectedSettings, PlanOutputs};
use itertools::Itertools;
use provisioner::types::{Action, Change, Kind};
use serde_json::{Map, Value};

use crate::effect::Effect;
use crate::resource::Resource;
use crate::settings::{read_settings, to_object, to_outputs, to_properties};
use crate::target::Target;
use crate::text::{self, clean, shorten_name};

/// Inspections have no operations, so they must end before clients give up.
pub(crate) const INSPECTION_LIMIT: Duration = Duration::from_secs(20);

pub(crate) type Work<T> = Pin<Box<dyn Future<Output = T> + Send>>;

/// What to do with changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Step {
    Plan,
    Apply,
}

/// A change that was planned or applied.
pub(crate) struct Success {
    pub(crate) description: String,
    pub(crate) outputs: Option<JsonObject>,
    /// A plan's extensions, which become its outputs if the control plane asked for them.
    pub(crate) extensions: PlanOutputs,
}

impl Success {
    pub(crate) fn planned(target: &Target, text: &str, effect: Effect) -> Self {
        Self {
            description: format!("{} {text}", shorten_name(&target.id)),
            outputs: None,
            extensions: PlanOutputs { x_effect: effect.to_wire(), ..PlanOutputs::default() },
        }
    }
}

pub(crate) trait ResourceType: Send + Sync {
    fn kind(&self) -> Kind;

    fn name(&self) -> &str;

    fn inspection_limit(&self) -> Duration {
        INSPECTION_LIMIT
    }

    fn run_change(
        self: Arc<Self>,
        step: Step,
        change: Change,
        target: Target,
    ) -> Work<Result<Success, Failure>>;

    /// Returns the present settings among `requested`; `None` if the resource does not exist.
    fn run_inspection(
        self: Arc<Self>,
        requested: JsonObject,
        target: Target,
    ) -> Work<Result<Option<JsonObject>, Failure>>;

    fn find_sensitive_settings(
        self: Arc<Self>,
        _given: Vec<String>,
    ) -> Work<Result<Vec<String>, Failure>> {
        Box::pin(async { Ok(Vec::new()) })
    }

    fn run_readiness_check(self: Arc<Self>) -> Work<Result<(), Failure>>;
}

impl<R: Resource> ResourceType for R {
    fn kind(&self) -> Kind {
        R::KIND
    }

    fn name(&self) -> &str {
        R::TYPE
    }

    fn run_change(
        self: Arc<Self>,
        step: Step,
        change: Change,
        target: Target,
    ) -> Work<Result<Success, Failure>> {
        Box::pin(async move {
            match step {
                Step::Plan => plan(&*self, &change, &target).await,
                Step::Apply => apply(&*self, &change, &target).await,
            }
        })
    }

    fn run_inspection(
        self: Arc<Self>,
        requested: JsonObject,
        target: Target,
    ) -> Work<Result<Option<JsonObject>, Failure>> {
        Box::pin(async move {
            let Some(settings) = self.inspect(&target).await? else { return Ok(None) };
            let present = to_properties(&settings)?;
            let requested: BTreeSet<String> =
                requested.members().into_iter().map(|(name, _)| name).collect();
            let damage = self.damage(&target, &requested).await?;
            inspected(present, &requested, &damage).map(Some)
        })
    }

    fn run_readiness_check(self: Arc<Self>) -> Work<Result<(), Failure>> {
        Box::pin(async move { self.check_ready().await })
    }
}

async fn plan<R: Resource>(
    resource: &R,
    change: &Change,
    target: &Target,
) -> Result<Success, Failure> {
    if !change.unresolved_fields.is_empty() {
        return Ok(planned_with_placeholders(change, target, R::UPDATE_EFFECT));
    }
    let Some(settings) = wanted_settings(change)? else {
        return Ok(planned_removal(target, resource.plan_removal(target).await?));
    };
    let settings: R::Settings = read_settings(settings)?;
    resource.plan(target, &settings).await?;
    let own = resource.describe_apply(target, &settings).await?;
    let Some(present) = resource.inspect(target).await? else {
        // The control plane expects data behind an update, and would get an empty resource.
        let effect =
            if change.action == Action::Created { Effect::KeepsData } else { Effect::Unknown };
        let text = own
            .map_or_else(|| "will be created".to_owned(), |own| format!("will be created: {own}"));
        return Ok(Success::planned(target, &text, effect));
    };
    let wanted = to_properties(&settings)?;
    let differences =
        Some(differences(&to_properties(&present)?, &wanted)).filter(|text| !text.is_empty());
    let changes: Vec<String> = differences.into_iter().chain(own).collect();
    let changes = (!changes.is_empty()).then(|| format!("will change: {}", changes.join("; ")));
    let repairs = match resource.damage(target, &wanted.keys().cloned().collect()).await {
        Ok(damage) if damage.is_empty() => None,
        Ok(damage) => Some(format!("will be repaired: {}", damage.join("; "))),
        // `apply` does not depend on it, and may be what helps.
        Err(failure) => Some(format!("may be damaged: {failure}")),
    };
    let parts: Vec<String> = changes.into_iter().chain(repairs).collect();
    let text = if parts.is_empty() { "is up to date".to_owned() } else { parts.join(". It ") };
    Ok(Success::planned(target, &text, resource.effect_of_apply(target, &settings).await?))
}

/// Lists the settings that can be read and have another value than the wanted one.
fn differences(present: &Map<String, Value>, wanted: &Map<String, Value>) -> String {
    let differing =
        present.iter().filter_map(|(name, present)| Some((name, present, wanted.get(name)?)));
    let differing = differing.filter(|(_, present, wanted)| present != wanted);
    differing.map(|(name, present, wanted)| format!("{name} from {present} to {wanted}")).join(", ")
}

async fn apply<R: Resource>(
    resource: &R,
    change: &Change,
    target: &Target,
) -> Result<Success, Failure> {
    check_resolved(change)?;
    let outputs = match wanted_settings(change)? {
        Some(settings) => to_properties(&resource.apply(target, read_settings(settings)?).await?)?,
        None => resource.remove(target).await.map(|()| Map::new())?,
    };
    applied(change, target, &outputs)
}

/// Returns the settings that the resource should have, or `None` if it's to be removed.
///
/// A missing `spec` alone doesn't mean a removal, since a new action might not have one either.
pub(crate) fn wanted_settings(change: &Change) -> Result<Option<&JsonObject>, Failure> {
    match change.action {
        Action::Created | Action::Updated => {
            change.spec.as_ref().map(Some).ok_or_else(|| Failure::new("the change has no `spec`"))
        }
        Action::Removed => Ok(None),
    }
}

pub(crate) fn planned_with_placeholders(
    change: &Change,
    target: &Target,
    effect: Effect,
) -> Success {
    let fields = change.unresolved_fields.join(", ");
    let text = format!(
        "will be checked when it is applied, because these settings are not known yet: {fields}"
    );
    Success::planned(target, &text, effect)
}

pub(crate) fn planned_removal(target: &Target, deleted: Option<String>) -> Success {
    let text = deleted
        .map_or_else(|| "does not exist".to_owned(), |text| format!("will be removed: {text}"));
    Success::planned(target, &text, Effect::MayDeleteData)
}

pub(crate) fn check_resolved(change: &Change) -> Result<(), Failure> {
    if change.unresolved_fields.is_empty() {
        return Ok(());
    }
    let fields = change.unresolved_fields.join(", ");
    Err(Failure::new(format!("these settings still have placeholders instead of values: {fields}")))
}

pub(crate) fn applied(
    change: &Change,
    target: &Target,
    outputs: &Map<String, Value>,
) -> Result<Success, Failure> {
    Ok(Success {
        description: format!("{} was {}", shorten_name(&target.id), change.action),
        outputs: to_outputs(outputs)?,
        extensions: PlanOutputs::default(),
    })
}

/// The `spec` of an inspection.
pub(crate) fn inspected(
    mut present: Map<String, Value>,
    requested: &BTreeSet<String>,
    damage: &[String],
) -> Result<JsonObject, Failure> {
    present.retain(|name, _| requested.contains(name));
    if !damage.is_empty() {
        let x_damage = Some(clean(&damage.join("; "), text::DAMAGE));
        present.extend(to_properties(&InspectedSettings { x_damage })?);
    }
    to_object(&present)
}
