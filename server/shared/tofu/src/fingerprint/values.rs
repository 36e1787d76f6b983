//! The values in the JSON form of a plan that decide what its apply does.
//!
//! Values that change by themselves and decide nothing are skipped, or no plan would outlast its
//! review: the time of a database's last backup, or the `Date` of a response that a data source
//! has.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use crate::plan::mask;
use crate::secrets::Secrets;
use crate::state::{items, properties, text};

/// `code` is the text of the configuration.
pub(super) fn describe(plan: &Value, code: &str) -> Value {
    let managed = items(&plan["resource_changes"]).iter().filter(|entry| entry["mode"] != "data");
    let changes: Map<String, Value> = managed
        .map(|entry| {
            let object = format!("{} {}", text(&entry["address"]), text(&entry["deposed"]));
            (object, json!([entry["previous_address"], describe_change(&entry["change"])]))
        })
        .collect();
    let outputs: Map<String, Value> = properties(&plan["output_changes"])
        .map(|(name, change)| (name.clone(), json!([change["after"], change["after_unknown"]])))
        .collect();
    let vanished: BTreeSet<&str> = items(&plan["resource_drift"])
        .iter()
        .filter(|entry| entry["change"]["actions"][0] == "delete")
        .map(|entry| text(&entry["address"]))
        .collect();
    json!([plan["variables"], describe_data(plan, code), changes, outputs, vanished])
}

/// The sensitive values of this plan only, since those that a workspace has seen earlier differ
/// between machines.
pub(super) fn secrets(plan: &Value) -> Secrets {
    let mut secrets = Secrets::default();
    let declared = &plan["configuration"]["root_module"]["variables"];
    for (name, variable) in properties(&plan["variables"]) {
        if declared[name]["sensitive"] == true || declared[name]["ephemeral"] == true {
            secrets.add(&variable["value"]);
        }
    }

    let of_resources = items(&plan["resource_changes"]).iter().map(|entry| &entry["change"]);
    let of_outputs = properties(&plan["output_changes"]).map(|(_, change)| change);
    for change in of_resources.chain(of_outputs) {
        mask(&change["before"], &change["before_sensitive"], &mut secrets);
        mask(&change["after"], &change["after_sensitive"], &mut secrets);
    }
    for source in data_sources(&plan["prior_state"]["values"]["root_module"]) {
        mask(&source["values"], &source["sensitive_values"], &mut secrets);
    }
    secrets
}

/// The action, its object, and the attributes that it sets.
fn describe_change(change: &Value) -> Value {
    let before = &change["before"];
    let set: Map<String, Value> = properties(&change["after"])
        .filter(|(name, value)| before[name.as_str()] != **value)
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect();
    json!([change["actions"], change["importing"], before["id"], set, change["after_unknown"]])
}

/// The attributes of data sources that the configuration uses. The changes do not show one that is
/// joined with a value which is not known yet, or that is in the command of a provisioner.
fn describe_data(plan: &Value, code: &str) -> Value {
    let providers = plan["configuration"]["provider_config"].to_string();
    let is_read_during_apply = |source: &Value| {
        items(&plan["resource_changes"]).iter().any(|entry| entry["address"] == source["address"])
    };

    let mut data = Map::new();
    for source in data_sources(&plan["prior_state"]["values"]["root_module"]) {
        if is_read_during_apply(source) {
            continue;
        }
        let reference = format!("data.{}.{}", text(&source["type"]), text(&source["name"]));
        let used = used_attributes(code, &reference);
        let configures_provider = !used_attributes(&providers, &reference).is_empty();
        for (name, value) in properties(&source["values"]) {
            // The token with which a provider signs in is a new one in each plan.
            let is_credential = configures_provider && source["sensitive_values"][name] == true;
            if !is_credential && (used.contains(name.as_str()) || used.contains(WHOLE)) {
                data.insert(format!("{}.{name}", text(&source["address"])), value.clone());
            }
        }
    }
    data.into()
}

fn data_sources(module: &Value) -> Vec<&Value> {
    let own = items(&module["resources"]).iter().filter(|resource| resource["mode"] == "data");
    own.chain(items(&module["child_modules"]).iter().flat_map(data_sources)).collect()
}

/// Stands for a reference that selects no attribute.
const WHOLE: &str = "";

/// The attributes that follow a reference such as `data.http.page` anywhere in a text. The JSON
/// form of the configuration cannot tell them, since it lacks `locals`.
fn used_attributes<'c>(code: &'c str, reference: &str) -> BTreeSet<&'c str> {
    let is_in_name = |character: char| character.is_alphanumeric() || "_-".contains(character);
    let mut used = BTreeSet::new();
    for (start, _) in code.match_indices(reference) {
        let rest = &code[start + reference.len()..];
        if rest.starts_with(is_in_name) {
            continue;
        }

        // An index with another one in it counts as a use of the whole.
        let index = rest.strip_prefix('[').and_then(|rest| rest.split_once(']'));
        let rest = index.filter(|(index, _)| !index.contains('[')).map_or(rest, |(_, rest)| rest);
        let path = rest.strip_prefix('.').filter(|path| !path.starts_with(char::is_numeric));
        let attribute = path.and_then(|path| path.split(|character| !is_in_name(character)).next());
        used.insert(attribute.unwrap_or(WHOLE));
    }
    used
}
