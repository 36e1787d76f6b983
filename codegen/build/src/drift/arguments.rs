//! Finds the functions whose positional arguments changed, but whose number didn't.

use std::collections::BTreeMap;

use counterpart_diff::verdict::Change;
use counterpart_emit::signatures;
use counterpart_model::Contract;

use super::MAX_NAMES;
use super::advice::ARGUMENTS_CHANGED;
use crate::first_few;
use crate::settings::Settings;

/// Returns one change for all functions that have the same old and new arguments.
pub(super) fn changes(settings: &Settings, old: &Contract, new: &Contract) -> Vec<Change> {
    let [old, new] = [old, new].map(|contract| signatures(contract, &settings.emit_options()));
    let mut functions = BTreeMap::<String, Vec<String>>::new();
    for (function, after) in &new {
        if let Some(before) = old.get(function)
            && before.len() == after.len()
            && before != after
        {
            let difference =
                format!("`({})` instead of `({})`", after.join(", "), before.join(", "));
            functions.entry(difference).or_default().push(format!("`{function}`"));
        }
    }

    let changes = functions.into_iter().map(|(difference, names)| {
        let verb = if names.len() == 1 { "takes" } else { "take" };
        let sentence = format!("{} now {verb} {difference}", first_few(&names, MAX_NAMES));
        Change::new(&ARGUMENTS_CHANGED, difference, sentence)
    });
    changes.collect()
}
