//! The values in the JSON form of a plan that decide what its apply does.
//!
//! Values that change by themselves and decide nothing are skipped, or no plan would outlast its
//! review: the time of a database's last backup, or the token with which a provider signs in.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use super::flow::{Flow, block_of};
use crate::plan::mask;
use crate::secrets::Secrets;
use crate::state::{items, properties, text};
use crate::variables::Variables;

pub(super) fn describe(plan: &Value, flow: &Flow) -> Value {
    let managed = items(&plan["resource_changes"]).iter().filter(|entry| entry["mode"] != "data");
    let changes: Map<String, Value> = managed
        .map(|entry| {
            let object = format!("{} {}", text(&entry["address"]), text(&entry["deposed"]));
            (object, describe_change(entry, flow))
        })
        .collect();
    let outputs: Map<String, Value> = properties(&plan["output_changes"])
        .filter(|(name, _)| flow.is_comparable(&format!("output.{name}."), "value"))
        .map(|(name, change)| (name.clone(), json!([change["after"], change["after_unknown"]])))
        .collect();
    let vanished: BTreeSet<&str> = items(&plan["resource_drift"])
        .iter()
        .filter(|entry| entry["change"]["actions"][0] == "delete")
        .map(|entry| text(&entry["address"]))
        .collect();
    json!([used_variables(plan, flow), changes, outputs, vanished])
}

/// Replaces the sensitive values in a description of the plan by `null`.
pub(super) fn without_secrets(description: &Value, plan: &Value, flow: &Flow) -> Value {
    // Only those of this plan, since what a workspace has seen earlier differs between machines.
    let mut secrets = Secrets::default();
    let declared = &plan["configuration"]["root_module"]["variables"];
    for (name, value) in &used_variables(plan, flow) {
        if declared[name]["sensitive"] == true {
            secrets.add(value);
        }
    }

    let of_resources = items(&plan["resource_changes"]).iter().map(|entry| &entry["change"]);
    let of_outputs = properties(&plan["output_changes"]).map(|(_, change)| change);
    for change in of_resources.chain(of_outputs) {
        mask(&change["before"], &change["before_sensitive"], &mut secrets);
        mask(&change["after"], &change["after_sensitive"], &mut secrets);
    }
    secrets.mask(description)
}

/// The addresses of the arguments that the apply sets, and that [`describe`] has to skip.
pub(super) fn derived_arguments(plan: &Value, flow: &Flow) -> Vec<String> {
    let mut arguments = BTreeSet::new();
    for entry in items(&plan["resource_changes"]) {
        if entry["change"]["actions"][0] != "no-op" {
            let block = block_of(text(&entry["address"]));
            let attributes = properties(&entry["change"]["after"]);
            arguments.extend(attributes.map(|(name, _)| format!("{block}{name}.")));
        }
    }
    for (name, change) in properties(&plan["output_changes"]) {
        if change["actions"][0] != "no-op" {
            arguments.insert(format!("output.{name}.value."));
        }
    }
    arguments.into_iter().filter(|argument| flow.is_derived(argument)).collect()
}

/// The addresses of the arguments that have a sensitive part, and of those of providers.
pub(super) fn secret_arguments(plan: &Value, flow: &Flow) -> Vec<String> {
    let mut arguments = flow.provider_arguments();
    arguments.extend(marked_arguments(plan, "after_sensitive"));
    arguments
}

/// The addresses of the arguments that OpenTofu evaluates again during the apply.
pub(super) fn unknown_arguments(plan: &Value) -> Vec<String> {
    marked_arguments(plan, "after_unknown")
}

/// The addresses of the arguments and outputs that are marked in the `marks` property of a change.
fn marked_arguments(plan: &Value, marks: &str) -> Vec<String> {
    let mut arguments = Vec::new();
    for entry in items(&plan["resource_changes"]) {
        let block = block_of(text(&entry["address"]));
        let marked = properties(&entry["change"][marks]).filter(|it| has_mark(it.1));
        arguments.extend(marked.map(|(name, _)| format!("{block}{name}.")));
    }
    for (name, change) in properties(&plan["output_changes"]) {
        if has_mark(&change[marks]) {
            arguments.push(format!("output.{name}."));
        }
    }
    arguments
}

fn has_mark(marks: &Value) -> bool {
    let mut parts = items(marks).iter().chain(properties(marks).map(|(_, part)| part));
    *marks == true || parts.any(has_mark)
}

/// The action, its object, and the attributes that it sets.
fn describe_change(entry: &Value, flow: &Flow) -> Value {
    let block = block_of(text(&entry["address"]));
    let change = &entry["change"];
    let before = &change["before"];
    let set: Map<String, Value> = properties(&change["after"])
        .filter(|(name, value)| before[name.as_str()] != **value)
        .filter(|(name, _)| flow.is_comparable(&block, name))
        .map(|(name, value)| (name.clone(), value.clone()))
        .collect();
    let object = [&entry["previous_address"], &change["importing"], &before["id"]];
    json!([change["actions"], object, set, change["after_unknown"]])
}

/// The variables of what the apply evaluates. The changes do not show one that is joined with a
/// value which is not known yet, or that is in the command of a provisioner.
fn used_variables(plan: &Value, flow: &Flow) -> Variables {
    let is_evaluated = |entry: &&Value| {
        let mut actions = items(&entry["change"]["actions"]).iter().map(text);
        actions.any(|action| ["create", "update", "read"].contains(&action))
    };
    let evaluated = items(&plan["resource_changes"]).iter().filter(is_evaluated);
    let blocks: Vec<String> = evaluated.map(|entry| block_of(text(&entry["address"]))).collect();

    let declared = &plan["configuration"]["root_module"]["variables"];
    flow.deciding_variables(blocks, declared)
        .into_iter()
        .map(|name| (name.clone(), plan["variables"][&name]["value"].clone()))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::{Flow, json, without_secrets};

    /// Saved plans contain a hash of this text, so it can't follow changes to redaction.
    #[test]
    fn only_whole_secrets_are_left_out_of_a_fingerprint() {
        let secrets = json!([r#"{"key":"blue-otter-42"}"#, "first line\nsecond", "it's/a", 7]);
        let plan = json!({"output_changes": {"a": {"after": secrets, "after_sensitive": true}}});
        let parts = ["blue-otter-42", "first line", r"it\'s/a", "it%27s%2Fa"];
        let description = json!([secrets, r"first line\nsecond", "7", parts]);

        assert_eq!(
            without_secrets(&description, &plan, &Flow::default()).to_string(),
            concat!(
                "[[null,null,null,null],null,null,",
                r#"["blue-otter-42","first line","it\\'s/a","it%27s%2Fa"]]"#
            )
        );
    }
}
