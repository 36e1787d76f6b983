//! The sensitive settings of a failed plan.
//!
//! A failed result can't have outputs, so its description starts with the list instead:
//! `[x-sensitive: key, password] the reason`. Programs normally don't parse descriptions, so
//! provisioners only do this for `Prefer: x-effect`. A header would have to be stored with each
//! operation, and a proxy that dropped it would expose the secrets.

const START: &str = "[x-sensitive: ";
const END: &str = "] ";
const ANY: &str = "*";

/// The limit in bytes. A description is cut off at 4,096 characters, and needs room for the reason.
const MAX_LENGTH: usize = 1000;

/// The list at the start of a description.
#[derive(Debug, PartialEq, Eq)]
pub enum SensitiveList {
    /// These settings are sensitive.
    Names(Vec<String>),
    /// Any setting may be sensitive.
    Any,
    /// The list is malformed, because it never ends.
    Unterminated,
}

/// Prefixes a description with a list. Pass `None` if any setting may be sensitive.
pub fn add_list(names: Option<&[String]>, description: &str) -> String {
    if names.is_some_and(<[String]>::is_empty) {
        return description.to_owned();
    }

    let names = names.filter(|names| names.iter().all(|name| is_plain(name)));
    let list = names.map(|names| names.join(", ")).filter(|list| list.len() <= MAX_LENGTH);
    format!("{START}{}{END}{description}", list.as_deref().unwrap_or(ANY))
}

/// Parses the list at the start of a description, if there is one.
pub fn parse_list(description: &str) -> Option<SensitiveList> {
    Some(match description.strip_prefix(START)?.split_once(END) {
        None => SensitiveList::Unterminated,
        Some((list, _)) if list.trim() == ANY => SensitiveList::Any,
        Some((list, _)) => {
            // A comma without a space may separate two names, or be part of one.
            let names = list.split(", ").chain(list.split(',').map(str::trim));
            SensitiveList::Names(names.map(str::to_owned).collect())
        }
    })
}

/// Removes the first list from anywhere in the text, since a summary can quote a description.
pub fn without_list(text: &str) -> Option<String> {
    let (before, rest) = text.split_once(START)?;
    let (_, after) = rest.split_once(END)?;
    Some(format!("{before}{after}"))
}

fn is_plain(name: &str) -> bool {
    name.chars().all(|c| c.is_alphanumeric() || "_-.".contains(c))
}
