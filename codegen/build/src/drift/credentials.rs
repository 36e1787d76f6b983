//! Works out which credentials a stricter `security` requirement asks for.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_check::verdict::Change;
use counterpart_model::{Contract, Operation, SchemeKind};

use super::advice::ALTERNATIVE_REMOVED;
use super::openapi::Operations;

/// The kind and scopes of each scheme that an alternative requires, by its field in `Credentials`.
type Alternative<'c> = BTreeMap<&'c str, (&'c SchemeKind, BTreeSet<&'c String>)>;

/// Names the fields of `Credentials` that a change's operations now use, or records that they only
/// lost an alternative.
pub(super) fn refine(change: &mut Change, versions: &[(&Contract, Operations<'_>); 2]) {
    let [old, new] = versions.each_ref().map(|(contract, operations)| {
        let operation = change.operations.first().and_then(|name| operations.get(name));
        operation.map(|operation| alternatives(contract, operation)).unwrap_or_default()
    });

    let changed = new.iter().filter(|one| !one.is_empty() && !old.contains(one));
    let choices: BTreeSet<String> = changed.map(|one| new_schemes(one, &old)).collect();
    if choices.is_empty() && new.len() < old.len() {
        change.rule = &ALTERNATIVE_REMOVED;
    } else if choices.is_empty() {
        change.rust_name = Some("the required credentials".to_owned());
    } else {
        change.rust_name = Some(Vec::from_iter(choices).join(" or "));
    }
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

/// Names the schemes that no old alternative had. If there are none, the scopes or the combination
/// changed, so all of them are named.
fn new_schemes(alternative: &Alternative<'_>, old: &[Alternative<'_>]) -> String {
    let is_new = |name: &str| old.iter().all(|other| !other.contains_key(name));
    let has_new = alternative.keys().any(|name| is_new(name));
    let names = alternative.keys().filter(|name| !has_new || is_new(name));
    let names: Vec<String> = names.map(|name| format!("`{name}`")).collect();
    names.join(" and ")
}
