//! Tells general error codes, such as `invalid_request`, from specific ones, such as
//! `out_of_stock`, which a server must not claim for a request that it refuses by itself.
//!
//! All words here are in lower case and without separators, and the better ones come first.

use counterpart_model::reason_phrase;

use super::super::problem::naming::word;

const INVALID: &[&str] = &[
    "invalidrequest",
    "badrequest",
    "invalidargument",
    "invalidinput",
    "validationerror",
    "validationfailed",
    "unprocessableentity",
    "unprocessablecontent",
];
const UNAUTHENTICATED: &[&str] =
    &["unauthenticated", "unauthorized", "notauthenticated", "authenticationrequired"];
const CLIENT_ERROR: &[&str] = &["invalidrequest", "badrequest", "client"];
const SERVER_ERROR: &[&str] = &["internal", "internalserver", "server", "api", "system"];
/// `blank` is the end of `about:blank`.
const ANY_ERROR: &[&str] =
    &["blank", "error", "failure", "failed", "fail", "general", "generic", "unknown", "unexpected"];

/// Ranks how well a code describes every error with a status. Less is better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Rank {
    /// See [`Filled::is_last_resort`](super::prepare::Filled::is_last_resort).
    pub(super) is_last_resort: bool,
    position: usize,
}

/// The item with the best general code for a status.
pub(super) fn most_general<T>(
    status: u16,
    items: impl IntoIterator<Item = (impl AsRef<str>, T)>,
) -> Option<(Rank, T)> {
    let ranked = |(code, item)| Some((rank(status, AsRef::as_ref(&code))?, item));
    items.into_iter().filter_map(ranked).min_by_key(|(rank, _)| *rank)
}

/// `None` for a specific code. The last segment of a URI counts as its name.
pub(super) fn rank(status: u16, code: &str) -> Option<Rank> {
    let (usual, further): (&[&str], &[&str]) = match status {
        400 | 422 => (INVALID, &["invalid", "requestvalidation", "unprocessable"]),
        401 => {
            (UNAUTHENTICATED, &["authentication", "authenticationfailed", "notauthorized", "auth"])
        }
        403 => {
            (&[], &["permissiondenied", "accessdenied", "permission", "insufficientscope", "auth"])
        }
        413 => (&[], &["payloadtoolarge", "requesttoolarge", "bodytoolarge", "toolarge"]),
        503 => (&[], &["unavailable"]),
        _ => (&[], &[]),
    };
    let whole = letters(code);
    if let Some(position) = usual.iter().position(|word| *word == whole) {
        return Some(Rank { is_last_resort: false, position });
    }

    let number = status.to_string();
    let phrase = letters(reason_phrase(status).unwrap_or("Error"));
    let class = if status < 500 { CLIENT_ERROR } else { SERVER_ERROR };
    let mut words =
        [usual, &[number.as_str(), phrase.as_str()], further, class, ANY_ERROR].concat();
    let name = letters(word(code));
    // In `payment/failed` or `coupon:invalid`, the first part makes the code specific.
    if name != whole && code != "about:blank" {
        words.retain(|word| *word != "invalid" && !ANY_ERROR.contains(word));
    }
    let position = words.iter().position(|word| stem(word) == stem(&name))?;
    Some(Rank { is_last_resort: true, position })
}

/// A general code that a diagnostic can propose.
pub(super) fn example(status: u16) -> String {
    match status {
        400 | 422 => "invalid_request".to_owned(),
        401 => "unauthenticated".to_owned(),
        _ => reason_phrase(status).unwrap_or("Error").to_lowercase().replace(' ', "_"),
    }
}

/// A name in lower case and without separators.
pub(super) fn letters(name: &str) -> String {
    name.to_lowercase().replace(|character: char| !character.is_alphanumeric(), "")
}

/// `invalidrequest` for `invalidrequesterror`.
fn stem(name: &str) -> &str {
    let stem = name.strip_suffix("error").or_else(|| name.strip_suffix("exception"));
    stem.filter(|stem| !stem.is_empty()).unwrap_or(name)
}
