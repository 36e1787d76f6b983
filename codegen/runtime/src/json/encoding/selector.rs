//! Keeps a union's discriminator from contradicting the variant that's being written.

use crate::json::{Selector, Tape, Value, Writer};
use std::ops::Range;
use std::sync::atomic::{AtomicBool, Ordering};

impl Writer {
    /// Writes a union with `write`, replacing a discriminator that's empty or selects another
    /// variant. `is_variant` marks the variant that's being written.
    ///
    /// Any other value is kept, because a document without a `mapping` needn't list them all.
    #[doc(hidden)]
    pub fn selected(
        &mut self,
        selector: Selector,
        is_variant: &[bool],
        warning: &ReplacementWarning,
        write: &dyn Fn(&mut Self),
    ) {
        let start = self.out.len();
        write(self);

        if let Some(variant) = is_variant.iter().position(|is_variant| *is_variant)
            && let Some(json) = self.out.get(start..)
            && let Some((range, value)) = correction(json, selector, variant)
        {
            if let Some(found) = json.get(range.clone()).filter(|found| *found != EMPTY) {
                warning.log_once(selector.property, found, &value);
            }
            self.out.splice(start + range.start..start + range.end, value);
        }
    }
}

const EMPTY: &[u8] = br#""""#;

/// A union's warning that it has overridden a discriminator that the program set.
#[doc(hidden)]
#[derive(Debug)]
pub struct ReplacementWarning {
    union: &'static str,
    is_logged: AtomicBool,
}

impl ReplacementWarning {
    pub const fn new(union: &'static str) -> Self {
        Self { union, is_logged: AtomicBool::new(false) }
    }

    /// Both values are constants from the contract, so logging them reveals no data.
    #[cfg_attr(
        not(any(feature = "client", feature = "server")),
        allow(unused_variables, reason = "only clients and servers have a log")
    )]
    fn log_once(&self, property: &str, found: &[u8], sent: &[u8]) {
        let union = self.union;
        if !self.is_logged.swap(true, Ordering::Relaxed) {
            #[cfg(any(feature = "client", feature = "server"))]
            tracing::warn!(
                "replaced `{property}` {} with {} to match the variant of `{union}`; to send the \
                 original value, wrap it in the variant that it names",
                String::from_utf8_lossy(found),
                String::from_utf8_lossy(sent),
            );
        }
    }
}

/// Returns the position of a wrong discriminator in `json`, and its replacement.
fn correction(json: &[u8], selector: Selector, variant: usize) -> Option<(Range<usize>, Vec<u8>)> {
    let expected = selector.values.get(variant)?.first()?;
    let range = find_scalar(json, selector.property)?;
    let text = json.get(range.clone())?;
    if text == b"null" || text == expected.as_bytes() || is_string(text, expected) {
        return None;
    }

    let tape = Tape::new(text).ok()?;
    let found = Value::root(&tape);
    let is_wrong = selector.variant_for(found).map_or(text == EMPTY, |other| other != variant);
    if !is_wrong {
        return None;
    }

    let is_quoted = found.byte() == b'"' || Tape::new(expected.as_bytes()).is_err();
    let value = if is_quoted { super::encode(*expected) } else { expected.as_bytes().to_vec() };
    Some((range, value))
}

/// Finds the value of a top-level property. Unlike a [`Tape`], this doesn't allocate, has no depth
/// limit, and stops at the property, which usually comes first.
fn find_scalar(json: &[u8], property: &str) -> Option<Range<usize>> {
    let mut depth = 0_usize;
    let mut at = 0;
    loop {
        let start = at;
        at += 1;
        match json.get(start)? {
            b'{' | b'[' => depth += 1,
            b'}' | b']' => depth = depth.checked_sub(1)?,
            b'"' => {
                at = scalar_end(json, start)?;
                if depth == 1
                    && let Some(rest) = json.get(at..)?.trim_ascii_start().strip_prefix(b":")
                    && is_string(json.get(start..at)?, property)
                {
                    let start = json.len() - rest.trim_ascii_start().len();
                    return Some(start..scalar_end(json, start)?);
                }
            }
            _ => {}
        }
    }
}

/// Returns the position after the string, number or keyword at `start`.
fn scalar_end(json: &[u8], start: usize) -> Option<usize> {
    if *json.get(start)? != b'"' {
        return Some(start + json.get(start..)?.iter().position(|byte| b",}".contains(byte))?);
    }
    let mut at = start + 1;
    loop {
        match json.get(at)? {
            b'"' => return Some(at + 1),
            b'\\' => at += 2,
            _ => at += 1,
        }
    }
}

/// Returns true if `json` is the encoding of `text`.
fn is_string(json: &[u8], text: &str) -> bool {
    matches!(json, [b'"', content @ .., b'"'] if content == text.as_bytes())
        || json.contains(&b'\\') && super::encode(text) == json
}

#[cfg(test)]
#[allow(unreachable_pub, reason = "the macros declare public types")]
mod tests {
    use crate::json::{Json, Selector};

    crate::untagged_union! {
        pub enum Animal one_of by(Selector::open("kind", &[&["Cat", "Kitten"], &["Dog"], &[]])) {
            Cat(Json) = value,
            Dog(Json) = value,
            Unnamed(Json) = value,
        }
    }
    crate::untagged_union! {
        pub enum Version one_of by(Selector::closed("kind", &[&["1"], &["2"]])) else Unrecognized {
            First(Json) = value,
            Second(Json) = value,
        }
    }

    fn object(kind: &str) -> String {
        format!(r#"{{"a":"kind","b":"\"{{","friend":{{"kind":"Dog"}},"kind":{kind},"name":"a"}}"#)
    }

    fn check<T: crate::Encode>(variant: fn(Json) -> T, kind: &str, sent: &str) {
        let list = vec![variant(object(kind).parse().unwrap())];
        assert_eq!(crate::encode_to_string(&list), format!("[{}]", object(sent)));
    }

    #[test]
    fn only_an_empty_or_contradicting_discriminator_is_replaced() {
        check(Animal::Cat, r#""Dog""#, r#""Cat""#);
        check(Animal::Cat, r#""""#, r#""Cat""#);
        check(Animal::Dog, r#""Kitten""#, r#""Dog""#);
        check(Version::First, "2", "1");

        check(Animal::Cat, r#""Kitten""#, r#""Kitten""#);
        check(Animal::Cat, r#""lion""#, r#""lion""#);
        check(Animal::Cat, "null", "null");
        check(Animal::Unnamed, r#""""#, r#""""#);
        check(Version::Unrecognized, "2", "2");
    }
}
