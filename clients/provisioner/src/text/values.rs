//! Values of settings in plans and in drift.

use control_plane::{MASK, mask_secrets};
use counterpart_clients::console::printable;
use serde_json::Value;

/// The most characters that are shown of a value, or of the part in which two differ.
const LONGEST: usize = 2000;

/// Of two longer values, only the part that differs is shown.
const LONGEST_WHOLE: usize = 80;

/// The characters that are shown before and after that part.
const CONTEXT: usize = 20;

pub(super) fn name(name: &str) -> String {
    printable(name, 255)
}

pub(super) fn value(value: &Value) -> String {
    shorten(&characters(value))
}

/// `from → to`
pub(super) fn change(from: &Value, to: &Value) -> String {
    let from = characters(from);
    let to = characters(to);
    if from.len().max(to.len()) <= LONGEST_WHOLE || from == to {
        return format!("{} → {}", shorten(&from), shorten(&to));
    }
    let before = from.iter().zip(&to).take_while(|(from, to)| from == to).count();
    let ends = from[before..].iter().rev().zip(to[before..].iter().rev());
    let after = ends.take_while(|(from, to)| from == to).count();
    let before = before.saturating_sub(CONTEXT);
    let after = after.saturating_sub(CONTEXT);
    let gap = |omitted: usize| if omitted > 0 { "…" } else { "" };
    let part = |text: &[char]| {
        format!("{}{}{}", gap(before), shorten(&text[before..text.len() - after]), gap(after))
    };
    format!("{} → {}", part(&from), part(&to))
}

fn characters(value: &Value) -> Vec<char> {
    let mut masked = value.clone();
    mask_secrets(&mut masked);
    let text = match masked {
        Value::String(mask) if mask == MASK || value.as_str() != Some(&mask) => mask,
        value => value.to_string(),
    };
    printable(&text, usize::MAX).chars().collect()
}

fn shorten(text: &[char]) -> String {
    let shown: String = text.iter().take(LONGEST).collect();
    match text.len().saturating_sub(LONGEST) {
        0 => shown,
        more => format!("{shown}… ({more} more characters; use `--json` to see them)"),
    }
}
