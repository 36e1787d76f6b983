//! What a change does to the data of a resource.
//!
//! The contract has no field for that. The catalogue can state it for a type, and a provisioner for
//! a change, in the output `x-effect` of its plan. Without a statement the effect is unknown, and
//! the words of the plan can only make that worse.

use counterpart_clients::console::Risk;
use serde::Serialize;

use super::plan::{PlannedChange, Presence};
use crate::files::Updates;
use crate::secrets::replace_quotations;

/// The beginnings of words that announce a loss. A false alarm only costs a question, so "is not
/// deleted" counts too.
const STEMS: &[&str] = &[
    "delet",
    "destr",
    "discard",
    "drop",
    "emptie",
    "eras",
    "lose",
    "losing",
    "loss",
    "lost",
    "overwrit",
    "purg",
    "rebuil",
    "recreat",
    "reformat",
    "reinitiali",
    "remov",
    "replac",
    "reprovision",
    "truncat",
    "wipe",
    "wiping",
];

/// With one more word, these are whole clauses that announce no loss, as in "1 to change, 0 to
/// destroy".
const DENIALS: &[&str] = &[
    "0",
    "0 to",
    "no",
    "no data",
    "no data is",
    "no data will be",
    "nothing is",
    "nothing to",
    "nothing will be",
];

/// What a change does to the data that a resource has. The worst value is the greatest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Effect {
    /// The catalogue or the provisioner states that the data stays, or there is none.
    KeepData,
    Unknown,
    /// The effect is unknown, and the provisioner's text suggests a loss.
    SuspectedLoss,
    /// The change is a removal, or the catalogue or the provisioner states that it may delete data.
    MayDeleteData,
}

impl Effect {
    pub(crate) fn risk(self) -> Option<Risk> {
        match self {
            Self::KeepData => None,
            Self::Unknown => Some(Risk::Unknown),
            Self::SuspectedLoss => Some(Risk::Suspected),
            Self::MayDeleteData => Some(Risk::Loss),
        }
    }
}

impl Updates {
    /// The effect of a change of this type. `stated` and `texts` are from the provisioner's plan.
    pub(crate) fn effect(self, change: &PlannedChange, stated: Self, texts: [&str; 2]) -> Effect {
        let settings = change
            .settings
            .keys()
            .chain(change.differences.iter().map(|difference| &difference.setting));
        let names: Vec<&String> =
            settings.chain([&change.known_as.id]).chain(&change.known_as.environment).collect();
        match (self, stated) {
            _ if !change.presence.may_have_data() => Effect::KeepData,
            (_, Self::MayDeleteData) => Effect::MayDeleteData,
            // Without a record or an inspection, the change may well be a creation.
            (Self::MayDeleteData, _) if change.presence != Presence::Unconfirmed => {
                Effect::MayDeleteData
            }
            (Self::KeepData, _) | (_, Self::KeepData) => Effect::KeepData,
            _ if texts.iter().any(|text| announces_loss(text, &names)) => Effect::SuspectedLoss,
            _ => Effect::Unknown,
        }
    }
}

/// Quoted values and the `names` are the user's words, not the provisioner's.
fn announces_loss(text: &str, names: &[&String]) -> bool {
    // With an odd number of quotes, it is unclear which part is quoted.
    let is_paired =
        text.replace("\\\\", "").replace("\\\"", "").matches('"').count().is_multiple_of(2);
    let text = if is_paired { replace_quotations(text, " ") } else { text.to_owned() };
    let text = text.replace(". ", "\n").replace(": ", "\n");
    let clauses = text.split([',', ';', '(', ')', '\n']).filter(|clause| !is_denial(clause));
    let tokens = clauses.flat_map(|clause| clause.split([' ', '\t', '/']));
    let tokens = tokens.map(|token| token.trim_matches(|c: char| !c.is_alphanumeric()));
    let tokens = tokens.filter(|token| !names.iter().any(|name| name == token));
    tokens.map(|token| token.to_lowercase().replace("re-", "re")).any(|token| {
        token
            .split(|c: char| !c.is_alphabetic())
            .any(|word| STEMS.iter().any(|stem| word.starts_with(stem)))
    })
}

fn is_denial(clause: &str) -> bool {
    let clause = clause.trim().trim_end_matches('.').to_lowercase();
    clause.rsplit_once(' ').is_some_and(|(start, word)| {
        DENIALS.contains(&start) && word.chars().all(char::is_alphabetic)
    })
}

#[cfg(test)]
mod tests {
    use super::announces_loss;

    #[test]
    fn only_the_words_of_the_provisioner_count() {
        let names = [&"drop-box".to_owned(), &"deletion-window".to_owned()];
        for (text, expected) in [
            ("The database is replaced; its data is lost.", true),
            ("drop-box will be RE-CREATED", true),
            ("risk of data-loss", true),
            ("the 5\" disk is wiped", true),
            ("drop-box will change: deletion-window from 1 to 2", false),
            ("note from \"a \\\" b\" to \"delete me\"", false),
            ("Handled the database, and closed its connections.", false),
            ("Plan: 0 to add, 1 to change, 0 to destroy.", false),
            ("1 updated, 0 removed", false),
            ("The disk grows. No data is lost.", false),
            ("Plan: 1 to add, 0 to change, 10 to destroy.", true),
            ("a size of 0 deletes", true),
            ("Version 2.0 replaced", true),
            ("Updated in place (no replacement)", false),
            ("Nothing is lost if you have a backup.", true),
            ("Nothing is deleted; the disk is reformatted.", true),
        ] {
            assert_eq!(announces_loss(text, &names), expected, "{text}");
        }
    }
}
