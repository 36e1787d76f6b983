//! Whether an update deletes data. The contract has no field for that, so the catalogue or the provisioner's text tells.

use serde::Deserialize;

use crate::plan::PlannedChange;
use crate::secrets::replace_quotations;

/// The beginnings of words that announce a loss. A false alarm costs a question, so "nothing is lost" counts too.
const STEMS: &[&str] = &[
    "delet",
    "destr",
    "discard",
    "drop",
    "eras",
    "lose",
    "losing",
    "loss",
    "lost",
    "overwrit",
    "purg",
    "rebuil",
    "recreat",
    "reinitiali",
    "remov",
    "replac",
    "truncat",
    "wipe",
    "wiping",
];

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
            Self::AsDescribed => texts.iter().any(|text| announces_loss(text, &names)),
            Self::KeepData => false,
            Self::MayDeleteData => true,
        }
    }
}

/// Quoted values and the `names` are the user's words, not the provisioner's.
fn announces_loss(text: &str, names: &[&String]) -> bool {
    // With an odd number of quotes, it is unclear which part is quoted.
    let is_paired = text.replace("\\\\", "").replace("\\\"", "").matches('"').count().is_multiple_of(2);
    let text = if is_paired { replace_quotations(text, " ") } else { text.to_owned() };
    let tokens = text.split([' ', '\n', '\t', '/']).map(|token| token.trim_matches(|c: char| !c.is_alphanumeric()));
    let tokens = tokens.filter(|token| !names.iter().any(|name| name == token));
    tokens.map(|token| token.to_lowercase().replace("re-", "re")).any(|token| {
        token.split(|c: char| !c.is_alphabetic()).any(|word| STEMS.iter().any(|stem| word.starts_with(stem)))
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
        ] {
            assert_eq!(announces_loss(text, &names), expected, "{text}");
        }
    }
}
