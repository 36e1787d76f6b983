//! What a saved plan would do, from its JSON form.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;

use serde_json::{Value, json};

use crate::error::Error;
use crate::import::ImportedObject;
use crate::secrets::Secrets;
use crate::snapshot::copy::digest;
use crate::state::{Outputs, State, items, known_outputs, properties, text};
use crate::variables::Variables;

/// A saved plan of a [`Workspace`](crate::Workspace).
#[derive(Clone)]
pub struct Plan {
    effect: Effect,
    changes: Vec<Change>,
    drift: Vec<Change>,
    resources: Vec<String>,
    outputs: Outputs,
    digest: String,
    pub(crate) warnings: Vec<String>,
    /// Whether applying the plan only updates the state.
    pub(crate) is_refresh: bool,
    /// The output of `tofu show -json`, with secrets.
    pub(crate) shown: Arc<Value>,
    /// The workspace recognizes its latest plan by this allocation.
    pub(crate) variables: Arc<Variables>,
}

/// What a plan does to existing data.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Effect {
    /// Neither resources nor outputs change.
    Nothing,
    /// No resource is deleted or replaced.
    KeepsData,
    /// A resource is deleted or replaced.
    DeletesData,
}

/// A change of one managed resource.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Change {
    /// Such as `module.shop.postgresql_database.this`.
    pub address: String,
    /// Such as `postgresql_database`.
    pub resource_type: String,
    /// What happens to the resource.
    pub action: Action,
    /// The names of the attributes that an update changes, or that force a replacement.
    pub attributes: Vec<String>,
    word: &'static str,
}

/// What happens to a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Action {
    /// It is created.
    Create,
    /// It is changed in place, imported, or moved to another address.
    Update,
    /// It is deleted and created again, in either order.
    Replace,
    /// It is deleted.
    Delete,
    /// It is removed from the state, and continues to exist.
    Forget,
}

impl Plan {
    /// What applying the plan does to existing data.
    pub fn effect(&self) -> Effect {
        self.effect
    }

    /// The changes, sorted by address.
    pub fn changes(&self) -> &[Change] {
        &self.changes
    }

    /// The addresses of the resources that are deleted or replaced.
    pub fn losses(&self) -> Vec<&str> {
        self.changes
            .iter()
            .filter(|change| change.is_loss())
            .map(|change| change.address.as_str())
            .collect()
    }

    /// The addresses of the resources that leave the state and continue to exist, as after a
    /// `removed` block.
    pub fn forgotten(&self) -> Vec<&str> {
        let forgotten = self.changes.iter().filter(|change| change.action == Action::Forget);
        forgotten.map(|change| change.address.as_str()).collect()
    }

    /// The objects that `import` blocks add to the state. Blocks that were already applied don't
    /// count.
    pub fn imports(&self) -> Vec<ImportedObject> {
        let entries = items(&self.shown["resource_changes"]).iter();
        let imports = entries.filter(|entry| !entry["change"]["importing"].is_null());
        let describe = |entry: &Value| {
            let ids = [&entry["change"]["importing"]["id"], &entry["change"]["before"]["id"]];
            ImportedObject::new(text(&entry["address"]), text(&entry["type"]), ids)
        };
        imports.map(describe).collect()
    }

    /// The warnings of OpenTofu and its providers, such as a failed `check`. Each is one line
    /// without sensitive values.
    pub fn warnings(&self) -> &[String] {
        &self.warnings
    }

    /// What was updated or deleted outside of OpenTofu since the state was written.
    pub fn drift(&self) -> &[Change] {
        &self.drift
    }

    /// The addresses of the resources that the state has, and that were not found. They may only be
    /// out of reach, as on another server. Applying the plan creates them again or forgets them.
    pub fn vanished(&self) -> Vec<&str> {
        let deleted = self.drift.iter().filter(|drift| drift.action == Action::Delete);
        deleted.map(|drift| drift.address.as_str()).collect()
    }

    /// The sorted addresses of the managed resources that exist before the changes.
    pub fn resources(&self) -> &[String] {
        &self.resources
    }

    /// The outputs after the changes, as far as their values are known.
    pub fn outputs(&self) -> &Outputs {
        &self.outputs
    }

    /// The names of the outputs that are added, removed, or get another value that is known
    /// already. One such as `timestamp()`, which differs in every apply, is not among them.
    pub fn changed_outputs(&self) -> Vec<&str> {
        let changed = properties(&self.shown["output_changes"]).filter(|(name, change)| {
            let action = &change["actions"][0];
            action == "delete" || action != "no-op" && self.outputs.contains_key(*name)
        });
        changed.map(|(name, _)| name.as_str()).collect()
    }

    /// The outputs that keep their values. One that is only known after the apply is not among
    /// them.
    pub fn unchanged_outputs(&self) -> Outputs {
        let mut outputs = self.outputs.clone();
        outputs.retain(|name, _| self.shown["output_changes"][name]["actions"][0] == "no-op");
        outputs
    }

    /// SHA-256 of the changes with their values, except sensitive ones, in hexadecimal. Equal plans
    /// have equal digests.
    pub fn digest(&self) -> &str {
        &self.digest
    }

    /// One line without values, such as `create a.b, replace c.d (name)`.
    pub fn summary(&self) -> String {
        if self.changes.is_empty() {
            return if self.effect == Effect::Nothing {
                "no changes"
            } else {
                "only outputs change"
            }
            .to_owned();
        }
        let describe = |Change { word, address, attributes, .. }: &Change| {
            let names = if attributes.is_empty() {
                String::new()
            } else {
                format!(" ({})", attributes.join(", "))
            };
            format!("{word} {address}{names}")
        };
        self.changes.iter().map(describe).collect::<Vec<_>>().join(", ")
    }

    /// The addresses of the resources that are created or replaced.
    pub fn creations(&self) -> Vec<&str> {
        self.changes
            .iter()
            .filter(|change| matches!(change.action, Action::Create | Action::Replace))
            .map(|change| change.address.as_str())
            .collect()
    }

    /// OpenTofu needs a provider's schema to report drift, and loads none for a provider that is
    /// neither in the module nor in the refreshed state. So it forgets the last resources of such a
    /// provider without a word. `state` is the one before the refresh.
    pub(crate) fn add_unreported_drift(&mut self, state: &State) {
        let entries = ["resource_changes", "resource_drift"].map(|list| items(&self.shown[list]));
        let entries = entries.into_iter().flatten();
        let moved: BTreeSet<&str> =
            entries.clone().map(|it| text(&it["previous_address"])).collect();
        // Types are compared, since a plan escapes some keys in addresses differently.
        let found = managed_resources(&self.shown["prior_state"]["values"]["root_module"]);
        let known_types: BTreeSet<&str> =
            entries.chain(found).map(|entry| text(&entry["type"])).collect();

        for (address, resource_type) in state.types() {
            if !known_types.contains(resource_type) && !moved.contains(address) {
                self.drift.push(Change {
                    address: address.to_owned(),
                    resource_type: resource_type.to_owned(),
                    action: Action::Delete,
                    attributes: Vec::new(),
                    word: Action::Delete.name(),
                });
            }
        }
    }

    /// Reads the output of `tofu show -json`, and adds the sensitive values in it to `secrets`.
    pub(crate) fn parse(
        shown: &[u8],
        variables: Arc<Variables>,
        secrets: &mut Secrets,
    ) -> Result<Self, Error> {
        let plan: Value = serde_json::from_slice(shown).unwrap_or_default();
        if !text(&plan["format_version"]).starts_with("1.") {
            return Err(Error::Failed(
                "its plan has a format that this version of Counterpart cannot read".to_owned(),
            ));
        }
        let mut changes = Vec::new();
        let mut digested = BTreeSet::new();
        for entry in items(&plan["resource_changes"]) {
            let values = public_values(&entry["change"], secrets);
            if let Some(change) = Change::parse(entry) {
                digested.insert(
                    json!([entry["address"], entry["previous_address"], values]).to_string(),
                );
                changes.push(change);
            }
        }
        for (name, change) in properties(&plan["output_changes"])
            .filter(|(_, change)| change["actions"][0] != "no-op")
        {
            digested.insert(json!([name, public_values(change, secrets)]).to_string());
        }
        changes.sort_by(|left, right| left.address.cmp(&right.address));
        let effect = match (changes.iter().any(Change::is_loss), digested.is_empty()) {
            (true, _) => Effect::DeletesData,
            (false, false) => Effect::KeepsData,
            (false, true) => Effect::Nothing,
        };
        let drift = items(&plan["resource_drift"]).iter().filter_map(Change::parse);
        let drift = drift
            .filter(|change| change.action != Action::Update || !change.attributes.is_empty())
            .collect();
        let resources = managed_resources(&plan["prior_state"]["values"]["root_module"]);
        let resources: BTreeSet<String> =
            resources.iter().map(|resource| text(&resource["address"]).to_owned()).collect();
        let outputs = known_outputs(&plan["planned_values"]["outputs"]);
        secrets.add_outputs(&outputs);
        let digest = digest(json!(digested).to_string().as_bytes());
        Ok(Self {
            effect,
            changes,
            drift,
            resources: resources.into_iter().collect(),
            outputs,
            digest,
            warnings: Vec::new(),
            is_refresh: false,
            shown: Arc::new(plan),
            variables,
        })
    }
}

impl Change {
    /// The action for people. Besides the names of [`Action`], it can be `import`, `move`,
    /// `import and update`, `move and update` or `forget and create`.
    pub fn word(&self) -> &'static str {
        self.word
    }

    fn parse(entry: &Value) -> Option<Self> {
        if entry["mode"] != "managed" {
            return None;
        }
        let change = &entry["change"];
        let actions: Vec<&str> = items(&change["actions"]).iter().map(text).collect();
        let action = match actions[..] {
            ["no-op"] if entry["previous_address"].is_null() && change["importing"].is_null() => {
                return None;
            }
            ["no-op"] => Action::Update,
            // An action of a later version counts as a loss.
            [name] => Action::from_name(name).unwrap_or(Action::Replace),
            _ => Action::Replace,
        };
        let attributes: BTreeSet<&str> = match action {
            Action::Replace => {
                items(&change["replace_paths"]).iter().filter_map(|path| path[0].as_str()).collect()
            }
            Action::Update => differing(&change["before"], &change["after"]).collect(),
            Action::Create | Action::Delete | Action::Forget => BTreeSet::new(),
        };
        let is_imported = !change["importing"].is_null();
        let is_moved = !entry["previous_address"].is_null();
        let word = match actions[..] {
            ["no-op"] if is_imported => "import",
            ["no-op"] => "move",
            ["update"] if is_imported => "import and update",
            ["update"] if is_moved => "move and update",
            ["forget", "create"] | ["create", "forget"] => "forget and create",
            _ => action.name(),
        };
        Some(Self {
            word,
            address: text(&entry["address"]).to_owned(),
            resource_type: text(&entry["type"]).to_owned(),
            action,
            attributes: attributes.into_iter().map(str::to_owned).collect(),
        })
    }

    fn is_loss(&self) -> bool {
        matches!(self.action, Action::Replace | Action::Delete)
    }
}

impl Action {
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        [Self::Create, Self::Update, Self::Replace, Self::Delete, Self::Forget]
            .into_iter()
            .find(|action| action.name() == name)
    }

    fn name(self) -> &'static str {
        match self {
            Self::Create => "create",
            Self::Update => "update",
            Self::Replace => "replace",
            Self::Delete => "delete",
            Self::Forget => "forget",
        }
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl fmt::Debug for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Plan")
            .field("changes", &self.changes)
            .field("drift", &self.drift)
            .finish_non_exhaustive()
    }
}

/// The keys of `after` with another value. Providers turn `null` into an empty value at the first
/// refresh; that is none.
fn differing<'a>(before: &'a Value, after: &'a Value) -> impl Iterator<Item = &'a str> {
    properties(after)
        .filter(move |(name, value)| !is_alike(&before[name.as_str()], value))
        .map(|(name, _)| name.as_str())
}

fn is_alike(before: &Value, after: &Value) -> bool {
    match (before, after) {
        (Value::Null, Value::Array(items)) => items.is_empty(),
        (Value::Null, Value::Object(properties)) => properties.is_empty(),
        (Value::Null, Value::String(text)) => text.is_empty(),
        (Value::Array(old), Value::Array(new)) => {
            old.len() == new.len() && old.iter().zip(new).all(|(old, new)| is_alike(old, new))
        }
        (Value::Object(old), Value::Object(new)) => {
            old.keys().all(|key| new.contains_key(key)) && differing(before, after).next().is_none()
        }
        _ => before == after,
    }
}

/// What the digest covers of a change. A digest is shown to users, who could test guesses of a
/// secret against it.
fn public_values(change: &Value, secrets: &mut Secrets) -> Value {
    let before = mask(&change["before"], &change["before_sensitive"], secrets);
    let after = mask(&change["after"], &change["after_sensitive"], secrets);
    json!([change["actions"], change["importing"], before, after, change["after_unknown"]])
}

/// Moves the parts of a value for which `marks` has `true` to `secrets`.
pub(crate) fn mask(value: &Value, marks: &Value, secrets: &mut Secrets) -> Value {
    match value {
        _ if *marks == true => {
            secrets.add(value);
            Value::Null
        }
        Value::Array(items) => items
            .iter()
            .enumerate()
            .map(|(index, item)| mask(item, &marks[index], secrets))
            .collect(),
        Value::Object(properties) => Value::Object(
            properties
                .iter()
                .map(|(key, item)| (key.clone(), mask(item, &marks[key.as_str()], secrets)))
                .collect(),
        ),
        _ => value.clone(),
    }
}

fn managed_resources(module: &Value) -> Vec<&Value> {
    let own = items(&module["resources"]).iter().filter(|resource| resource["mode"] == "managed");
    own.chain(items(&module["child_modules"]).iter().flat_map(managed_resources)).collect()
}
