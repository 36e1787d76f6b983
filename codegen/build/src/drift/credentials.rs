//! Works out what a changed `security` requirement means for callers.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_diff::verdict::{Change, Rule};
use counterpart_model::{Contract, Operation, SchemeKind};

use super::advice::{ALTERNATIVE_REMOVED, NOW_PUBLIC, SCOPE_REPLACED, SCOPE_REQUIRED};
use super::openapi::Operations;

/// The kind and scopes of each scheme that an alternative requires, by its field in `Credentials`.
type Alternative<'c> = BTreeMap<&'c str, (&'c SchemeKind, BTreeSet<&'c String>)>;

/// Replaces each change of `security` with one for each of its operations, since the same edit can
/// leave them with different requirements.
pub(super) fn refine(
    changes: Vec<Change>,
    versions: &[(&Contract, Operations<'_>); 2],
) -> Vec<Change> {
    let (security, mut all): (Vec<_>, Vec<_>) = changes
        .into_iter()
        .partition(|change| ["security-tightened", "security-relaxed"].contains(&change.rule.id));
    for Change { rule, sentence, breaks, operations, .. } in security {
        for name in operations {
            let [old, new] = versions.each_ref().map(|(contract, operations)| {
                let operation = operations.get(&name);
                operation.map_or_default(|operation| alternatives(contract, operation))
            });
            let change = Change::new(rule, "", &sentence).breaking(breaks).operations([name]);
            all.push(describe(change, &old, &new));
        }
    }
    all
}

/// Chooses the rule for one operation's change, and names the credentials that it now needs.
fn describe(mut change: Change, old: &[Alternative<'_>], new: &[Alternative<'_>]) -> Change {
    let is_public = |all: &[Alternative<'_>]| all.is_empty() || all.iter().any(BTreeMap::is_empty);
    if is_public(new) && !is_public(old) {
        change.rule = &NOW_PUBLIC;
    } else if let Some(described) = changed_scopes(old, new) {
        (change.rule, change.sentence) = described;
    } else if change.rule.id == "security-tightened" {
        let changed = new.iter().filter(|one| !one.is_empty() && !old.contains(one));
        let choices: BTreeSet<String> = changed.map(|one| new_schemes(one, old)).collect();
        if choices.is_empty() && new.len() < old.len() {
            change.rule = &ALTERNATIVE_REMOVED;
        } else if choices.is_empty() {
            change.rust_name = Some("the required credentials".to_owned());
        } else {
            change.rust_name = Some(Vec::from_iter(choices).join(" or "));
        }
        change.edit_key = Some(format!("{}\n{:?}", change.sentence, change.rust_name));
    }
    change
}

fn alternatives<'c>(contract: &'c Contract, operation: &'c Operation) -> Vec<Alternative<'c>> {
    let all = operation.security.alternatives.iter().map(|alternative| {
        let schemes = alternative.schemes.iter().filter_map(|(id, scopes)| {
            let scheme = contract.schemes.get(id.0 as usize)?;
            Some((scheme.name.rust.as_str(), (&scheme.kind, scopes.iter().collect())))
        });
        schemes.collect()
    });
    all.collect()
}

/// Names the scopes that callers no longer need, and then those that they now need. Returns `None`
/// unless each changed alternative has a new scope, and keeps its schemes.
fn changed_scopes(
    old: &[Alternative<'_>],
    new: &[Alternative<'_>],
) -> Option<(&'static Rule, String)> {
    let mut gone: Vec<_> = old.iter().filter(|one| !new.contains(one)).collect();
    let mut choices = BTreeSet::new();
    let mut removed = BTreeSet::new();
    for after in new.iter().filter(|one| !old.contains(one)) {
        let is_alike = |other: &Alternative<'_>| other.keys().eq(after.keys());
        // Callers can avoid a scope if another alternative has the same schemes.
        if new.iter().filter(|other| is_alike(other)).count() > 1 {
            return None;
        }
        let before = gone.remove(gone.iter().position(|other| is_alike(other))?);

        let mut needs = Vec::new();
        for ((name, (kind, scopes)), (old_kind, old_scopes)) in after.iter().zip(before.values()) {
            if kind != old_kind {
                return None;
            }
            let words = |scope| format!("the `{scope}` scope for `{name}`");
            needs.extend(scopes.difference(old_scopes).map(words));
            removed.extend(old_scopes.difference(scopes).map(words));
        }
        if needs.is_empty() {
            return None;
        }
        choices.insert(needs.join(" and "));
    }
    if !gone.is_empty() || choices.is_empty() {
        return None;
    }

    let added = Vec::from_iter(choices).join(", or ");
    if removed.is_empty() {
        return Some((&SCOPE_REQUIRED, format!("callers now need {added}")));
    }
    let removed = Vec::from_iter(removed).join(" or ");
    Some((&SCOPE_REPLACED, format!("callers no longer need {removed}, and now need {added}")))
}

/// Names the schemes that no old alternative had. If there are none, the scopes or the combination
/// changed, so all of them are named.
fn new_schemes(alternative: &Alternative<'_>, old: &[Alternative<'_>]) -> String {
    let is_new = |name: &str| old.iter().all(|other| !other.contains_key(name));
    let has_new = alternative.keys().any(|name| is_new(name));
    let names = alternative.keys().filter(|name| !has_new || is_new(name));
    let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
    names.join(" and ")
}
