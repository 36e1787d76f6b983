//! Compares a manifest with the API that tenants have now.
//!
//! kcp moves all tenants to the new schemas of an export at once. It neither checks that their
//! objects still fit, nor migrates them: an object stays in the version in which it was last
//! written.

use super::removed_fields::RemovedFields;
use super::{BootstrapOptions, MANAGER};
use crate::schemas::{kind_name, storage_version, versions};
use crate::{Error, Provider};
use counterpart_hub_protocol::kinds::{
    APIExport, APIResourceSchema, ExportedResource, qualified_name,
};
use hub_crds::CatalogEntry;
use kube::api::ListParams;
use kube::{Api, ResourceExt};
use serde_json::{Value, json};

/// What a manifest would do to the objects of tenants.
#[derive(Debug, Default)]
pub(super) struct Consequences {
    /// Changes after which tenants or the provider cannot read whole objects.
    losses: Vec<String>,
    /// Kinds that the manifest doesn't define, but that could stay in the export.
    removed: Vec<ExportedResource>,
    /// Fields that the manifest doesn't define, such as "`.spec.size` of `widgets.example.com`".
    removed_fields: Vec<String>,
    /// Copies of the manifest's schemas that still have those fields.
    extended_schemas: Vec<APIResourceSchema>,
}

/// An upgrade that the options allow.
pub(super) struct Upgrade {
    /// The manifest's schemas, with the fields that stay although it doesn't define them.
    pub(super) schemas: Vec<APIResourceSchema>,
    /// Kinds that stay in the export although the manifest doesn't define them.
    pub(super) kept: Vec<ExportedResource>,
    pub(super) warnings: Vec<String>,
}

impl Provider {
    pub(super) async fn examine_upgrade(
        &self,
        schemas: &[APIResourceSchema],
    ) -> Result<Consequences, Error> {
        let mut consequences = Consequences::default();
        let exports = Api::<APIExport>::all(self.own_workspace());
        let name = self.export_name().ok();
        let entry = Api::<CatalogEntry>::all(self.own_workspace()).get_opt(self.name()).await?;
        if let Some(former) = entry.and_then(|entry| entry.spec.api_export)
            && name != Some(former.name.as_str())
            && exports.get_opt(&former.name).await?.is_some()
        {
            consequences
                .losses
                .push(format!("it drops the export `{}`, to which tenants are bound", former.name));
        }
        let Some(name) = name else { return Ok(consequences) };
        let Some(export) = exports.get_opt(name).await? else { return Ok(consequences) };
        let history = Api::<APIResourceSchema>::all(self.own_workspace())
            .list(&ListParams::default())
            .await?
            .items;
        for resource in &export.spec.resources {
            let kind = qualified_name(&resource.group, &resource.name);
            let present = history.iter().find(|schema| schema.name_any() == resource.schema);
            match (present, schemas.iter().find(|schema| kind_name(schema) == kind)) {
                (Some(present), Some(next)) => consequences.compare(present, next, &history),
                (_, None) if was_applied_by_init(&export, resource) => {
                    match present.and_then(|present| find_name_conflict(present, schemas)) {
                        Some(other) => consequences.losses.push(format!(
                            "it drops the kind `{kind}` and reuses one of its names for `{other}`"
                        )),
                        None => consequences.removed.push(resource.clone()),
                    }
                }
                _ => {}
            }
        }
        Ok(consequences)
    }
}

impl Consequences {
    /// Decides what happens to removed kinds and fields. Fails if there is a loss that the options
    /// do not allow.
    pub(super) fn permit(
        mut self,
        schemas: &[APIResourceSchema],
        options: &BootstrapOptions,
    ) -> Result<Upgrade, Error> {
        let mut warnings = Vec::new();
        let mut kept = Vec::new();
        for resource in self.removed {
            let kind = qualified_name(&resource.group, &resource.name);
            if options.allows_data_loss {
                self.losses.push(format!("it drops the kind `{kind}`"));
            } else if options.keeps_removed_kinds {
                warnings.push(format!(
                    "keeping the kind `{kind}` and its objects, although this release doesn't \
                     define it; to remove it, pass `--allow-data-loss`"
                ));
                kept.push(resource);
            } else {
                self.losses.push(format!(
                    "it drops the kind `{kind}` (keep it with `--keep-removed-kinds`)"
                ));
            }
        }

        for field in &self.removed_fields {
            if options.allows_data_loss {
                self.losses.push(format!("it drops the field {field}"));
            } else {
                warnings.push(format!(
                    "keeping the field {field} as optional, although this release doesn't define \
                     it; to remove it from tenants' objects, pass `--allow-data-loss`"
                ));
            }
        }

        if !self.losses.is_empty() {
            let loss = format!("tenants may lose data, because {}", self.losses.join(", and "));
            if !options.allows_data_loss {
                let help = refusal_help(&kept, &self.removed_fields);
                let reason = format!("{loss}; {help}");
                return Err(Error::invalid("refusing to apply the manifest", reason));
            }
            warnings.push(format!("the manifest is applied, although {loss}"));
        }

        let choose = |own: &APIResourceSchema| {
            let extended =
                self.extended_schemas.iter().find(|other| kind_name(other) == kind_name(own));
            extended.filter(|_| !options.allows_data_loss).unwrap_or(own).clone()
        };
        Ok(Upgrade { schemas: schemas.iter().map(choose).collect(), kept, warnings })
    }

    /// `history` has all schemas of the workspace. `init` deletes none, so they tell which versions
    /// were ever stored.
    fn compare(
        &mut self,
        present: &APIResourceSchema,
        next: &APIResourceSchema,
        history: &[APIResourceSchema],
    ) {
        let kind = kind_name(present);
        for (field, pointer) in [("scope", "/scope"), ("names.kind", "/names/kind")] {
            if present.spec.pointer(pointer) != next.spec.pointer(pointer) {
                self.losses.push(format!("it changes `{field}` of `{kind}`"));
            }
        }
        let earlier = history.iter().filter(|schema| kind_name(schema) == kind);
        let stored: Vec<_> =
            earlier.filter_map(storage_version).map(|version| &version["name"]).collect();
        for name in versions(present).iter().map(|version| &version["name"]) {
            if stored.contains(&name)
                && !versions(next).iter().any(|version| version["name"] == *name)
            {
                let name = name.as_str().unwrap_or_default();
                self.losses.push(format!(
                    "it drops the stored version `{name}` of `{kind}` (keep it with `served: \
                     false`)"
                ));
            }
        }

        let mut extended = next.clone();
        let fields = RemovedFields::restore(present, &mut extended);
        self.extended_schemas.push(extended);
        self.removed_fields.extend(fields.kept.iter().map(|path| format!("`{path}` of `{kind}`")));
        self.losses.extend(fields.retyped.iter().map(|path| {
            format!(
                "it changes the type of `{path}` of `{kind}`, so the fields in it can't be kept"
            )
        }));
    }
}

/// Explains how to override a refusal. It names the kept kinds and fields, since the override drops
/// them too.
fn refusal_help(kinds: &[ExportedResource], fields: &[String]) -> String {
    let help = "nothing was changed; if no tenant needs this data, pass `--allow-data-loss`";
    let kinds = kinds.iter().map(|kind| format!("`{}`", qualified_name(&kind.group, &kind.name)));
    let dropped: Vec<_> = kinds.chain(fields.iter().cloned()).collect();
    if dropped.is_empty() {
        return help.to_owned();
    }
    format!("{help}, which also drops {}", dropped.join(" and "))
}

/// Finds a kind in the same group that uses one of a removed kind's names, as happens after a
/// rename. A workspace can't serve both, so the removed kind can't be kept.
fn find_name_conflict(
    removed: &APIResourceSchema,
    schemas: &[APIResourceSchema],
) -> Option<String> {
    let taken: Vec<_> = names(removed).collect();
    let mut group = schemas.iter().filter(|schema| schema.spec["group"] == removed.spec["group"]);
    group.find(|schema| names(schema).any(|name| taken.contains(&name))).map(kind_name)
}

fn names(schema: &APIResourceSchema) -> impl Iterator<Item = &str> {
    let names = &schema.spec["names"];
    let long = ["kind", "listKind", "plural", "singular"].map(|field| &names[field]);
    let short = names["shortNames"].as_array().into_iter().flatten();
    long.into_iter().chain(short).filter_map(Value::as_str)
}

/// Only these resources leave the export when the manifest lacks them. Others were added by
/// controllers.
fn was_applied_by_init(export: &APIExport, resource: &ExportedResource) -> bool {
    let key = json!({ "group": resource.group, "name": resource.name });
    let own =
        export.managed_fields().iter().filter(|entry| entry.manager.as_deref() == Some(MANAGER));
    let items =
        own.filter_map(|entry| entry.fields_v1.as_ref()?.0["f:spec"]["f:resources"].as_object());
    let keys = items.flatten().filter_map(|(step, _)| step.strip_prefix("k:"));
    keys.filter_map(|text| serde_json::from_str::<Value>(text).ok()).any(|own| own == key)
}
