//! Whether an update deletes data. The contract has no field for that, so the catalogue or the provisioner's text tells.

use serde::Deserialize;

use crate::plan::{PlannedChange, Presence};
use crate::secrets::replace_quotations;

/// The beginnings of words that announce a loss. A false alarm only costs a question, so "is not deleted" counts too.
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

/// With one more word, these are whole clauses that announce no loss, as in "1 to change, 0 to destroy".
const DENIALS: &[&str] =
    &["0", "0 to", "no data", "no data is", "no data will be", "nothing is", "nothing to", "nothing will be"];

/// What the catalogue says about the updates of a type.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Updates {
    #[default]
    AsDescribed,
    KeepData,
    MayDeleteData,
}

impl Updates {
    /// `texts` are those of the provisioner's plan.
    pub(crate) fn may_delete_data(self, change: &PlannedChange, texts: [&str; 2]) -> bool {
        let settings = change.settings.keys().chain(change.differences.iter().map(|difference| &difference.setting));
        let names: Vec<&String> = settings.chain([&change.known_as.id]).chain(&change.known_as.environment).collect();
        match self {
            Self::KeepData => false,
            // Without a record or an inspection, only the text tells a creation from an update.
            Self::MayDeleteData if change.presence != Presence::Unconfirmed => true,
            Self::AsDescribed | Self::MayDeleteData => texts.iter().any(|text| announces_loss(text, &names)),
        }
    }
}

/// Quoted values and the `names` are the user's words, not the provisioner's.
fn announces_loss(text: &str, names: &[&String]) -> bool {
    // With an odd number of quotes, it is unclear which part is quoted.
    let is_paired = text.replace("\\\\", "").replace("\\\"", "").matches('"').count().is_multiple_of(2);
    let text = if is_paired { replace_quotations(text, " ") } else { text.to_owned() };
    let text = text.replace(". ", "\n").replace(": ", "\n");
    let clauses = text.split([',', ';', '\n']).filter(|clause| !is_denial(clause));
    let tokens = clauses.flat_map(|clause| clause.split([' ', '\t', '/']));
    let tokens = tokens.map(|token| token.trim_matches(|c: char| !c.is_alphanumeric()));
    let tokens = tokens.filter(|token| !names.iter().any(|name| name == token));
    tokens.map(|token| token.to_lowercase().replace("re-", "re")).any(|token| {
        token.split(|c: char| !c.is_alphabetic()).any(|word| STEMS.iter().any(|stem| word.starts_with(stem)))
    })
}

fn is_denial(clause: &str) -> bool {
    let clause = clause.trim().trim_end_matches('.').to_lowercase();
    clause
        .rsplit_once(' ')
        .is_some_and(|(start, word)| DENIALS.contains(&start) && word.chars().all(char::is_alphabetic))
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
            ("Nothing is lost if you have a backup.", true),
            ("Nothing is deleted; the disk is reformatted.", true),
        ] {
            assert_eq!(announces_loss(text, &names), expected, "{text}");
        }
    }
}
