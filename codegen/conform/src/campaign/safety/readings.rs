//! How a lenient server may interpret a request, besides the way it was meant.

use counterpart_values::json::scalar;
use itertools::Itertools;
use serde_json::Value;

use crate::campaign::probe::{Edit, Probe};
use crate::draft::Draft;
use crate::provenance::is_unguessable;

/// The IDs that a server may coerce a value to, starting with the value itself.
///
/// `true`, `1.5`, `" 1"`, `"1!"`, `"7,1"` and 2⁵³ + 1, cut to 32 bits, all become 1 somewhere.
pub(super) fn readings(value: &Value) -> Vec<String> {
    let Some(text) = scalar(value) else { return Vec::new() };
    let mut readings = vec![text.clone()];
    if let Value::Bool(value) = value {
        readings.push(u8::from(*value).to_string());
    }

    for item in text.split(',').map(str::trim) {
        readings.push(item.to_owned());

        let unsigned = item.trim_prefix(['-', '+']);
        let rest = unsigned.trim_start_matches(|c: char| c.is_ascii_digit());
        let start = item.trim_suffix(rest);
        // The leading digits of a UUID or a hash aren't a number.
        let is_whole_id = rest.contains(char::is_alphabetic) && is_unguessable(item);
        let Some(number) = start.parse::<i128>().ok().filter(|_| !is_whole_id) else { continue };

        readings.push(number.to_string());
        if rest.starts_with('.') {
            // The server may round up.
            readings.push(
                number.saturating_add(if item.starts_with('-') { -1 } else { 1 }).to_string(),
            );
        }
        // Cut to 32 bits, the limit 9007199254740993 is 1, but a random number stays large.
        if !is_unguessable(start) && u32::try_from(number.unsigned_abs()).is_err() {
            readings.push(number.rem_euclid(1 << 32).to_string());
        }
    }

    readings.into_iter().filter(|reading| !reading.is_empty()).unique().collect()
}

/// The versions of a request that a server may act on. If it can't read the body, it may carry on
/// with the defaults.
pub(super) fn drafts_as_read<'c>(probe: &Probe<'c>) -> Vec<Draft<'c>> {
    let mut drafts = vec![probe.draft.clone()];
    if has_unreadable_body(probe) {
        drafts.push(without_body(&probe.draft));
    }
    drafts
}

pub(super) fn without_body<'c>(draft: &Draft<'c>) -> Draft<'c> {
    let mut parameters = draft.clone();
    parameters.omit(|input| !input.is_parameter());
    parameters
}

pub(super) fn has_unreadable_body(probe: &Probe<'_>) -> bool {
    probe.edits.iter().any(|edit| match edit {
        Edit::EmptyBody | Edit::InvalidUtf8Body | Edit::CutLastByte => true,
        Edit::RemoveHeader(name) => name.eq_ignore_ascii_case("content-type"),
        _ => false,
    })
}
