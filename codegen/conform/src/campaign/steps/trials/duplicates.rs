//! Recognises that a server has refused a valid value only because another resource has it.
//!
//! Django and Rails respond with 400 or 422 then, and not with 409. The run cannot avoid such
//! values, since a trial of `minLength: 1` has only a few to choose from.
//!
//! If the trial `{"name": "a"}` is refused, the run therefore sends `{"name": "b"}`. A success shows
//! that the server allows one letter, and that `a` was taken. The [overview](crate::campaign)
//! explains the types with the same request.

use counterpart_values::resources::is_reading;
use serde_json::Value;

use super::Tester;
use super::variants::Trial;
use crate::campaign::probe::{Exchange, Probe};
use crate::draft::Spot;

/// Maximum length of a text that may be taken. Longer random texts are hardly ever equal.
const LONGEST_TEXT: usize = 3;
/// Maximum number of other texts that are sent.
const MAX_ATTEMPTS: usize = 3;
/// The words with which common frameworks refuse a duplicate.
const PHRASES: [&str; 7] = [
    "already exist",
    "already been taken",
    "already taken",
    "already in use",
    "must be unique",
    "unique constraint",
    "unique set",
];

impl<'c> Tester<'_, 'c> {
    /// Whether the server accepts the short text of a refused trial with another last letter.
    pub(super) fn accepts_similar_text(&mut self, trial: &Trial<'c>) -> bool {
        let Trial { probe: refused, spot: Some(spot), .. } = trial else { return false };
        let draft = &refused.draft;
        let Some(text) = draft.at(spot).and_then(Value::as_str) else { return false };

        // Only a request that writes can be a duplicate. An enum value, which is no leaf, has to be
        // accepted whoever else has it.
        let is_leaf = self.session.known.leaves(draft).iter().any(|(other, _)| other == spot);
        if is_reading(draft.layout.operation) || !is_leaf {
            return false;
        }

        similar_texts(text).into_iter().any(|text| self.accepts_text(refused, spot, text))
    }

    /// Whether a request succeeds with another text at one spot.
    fn accepts_text(&mut self, refused: &Probe<'c>, spot: &Spot, text: String) -> bool {
        let Some(draft) = self.with_value(&refused.draft, spot, &Value::String(text)) else {
            return false;
        };

        // A request whose values were made unique on its way proves nothing about this text.
        let exchange = self.send_renewed(Probe { draft, ..refused.clone() }, Some(spot));
        exchange.is_some_and(|exchange| exchange.is_success && exchange.rewritten.is_none())
    }
}

/// Whether the response to a trial of a string or a number says that a value is taken.
pub(super) fn says_value_is_taken(trial: &Trial<'_>, exchange: &Exchange) -> bool {
    let value = trial.spot.as_ref().and_then(|spot| trial.probe.draft.at(spot));
    let body = String::from_utf8_lossy(&exchange.response.body).to_lowercase();
    value.is_some_and(|value| value.is_string() || value.is_number())
        && PHRASES.iter().any(|phrase| body.contains(phrase))
}

/// `ac`, `ad` and `ae` for `ab`. There are none for a text that is long, or has more than letters.
fn similar_texts(text: &str) -> Vec<String> {
    let is_plain = text.len() <= LONGEST_TEXT && text.chars().all(|c| c.is_ascii_lowercase());
    let mut start = text.to_owned();
    let Some(last) = start.pop().filter(|_| is_plain) else { return Vec::new() };

    let following = ('a'..='z').cycle().skip_while(|letter| *letter != last).skip(1);
    following.take(MAX_ATTEMPTS).map(|letter| format!("{start}{letter}")).collect()
}
