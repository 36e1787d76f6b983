//! Finds the functions whose positional arguments changed, but whose number didn't.

use std::collections::BTreeMap;

use counterpart_check::verdict::Change;
use counterpart_emit::signatures;
use counterpart_model::Contract;

use super::advice::ARGUMENTS_CHANGED;
use super::first_few;
use crate::settings::Settings;

/// Returns one change for all functions that have the same first difference.
pub(super) fn changes(settings: &Settings, old: &Contract, new: &Contract) -> Vec<Change> {
    let [old, new] = [old, new].map(|contract| signatures(contract, &settings.emit_options()));
    let mut functions = BTreeMap::<String, Vec<String>>::new();
    for (function, after) in &new {
        if let Some(before) = old.get(function).filter(|before| before.len() == after.len())
            && let Some((was, is)) = before.iter().zip(after).find(|(was, is)| was != is)
        {
            let is_reordered = before.contains(is) && after.contains(was);
            let relation = if is_reordered { "before" } else { "instead of" };
            let difference = format!("`{is}` {relation} `{was}`");
            functions.entry(difference).or_default().push(format!("`{function}`"));
        }
    }

    let changes = functions.into_iter().map(|(difference, names)| {
        let verb = if names.len() == 1 { "takes" } else { "take" };
        let sentence = format!("{} now {verb} {difference}", first_few(&names));
        Change::new(&ARGUMENTS_CHANGED, difference, sentence)
    });
    changes.collect()
}
