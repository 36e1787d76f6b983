//! The fast path for a parameter that is a single text without special characters, as most are.
//!
//! It writes the same JSON as `read_style.rs`, in about 200 instead of 430 instructions for a short
//! text.

use super::read_style::{self, Found};
use super::{Kind, Parameter, Style};
use crate::json::scan::{len_to, same_bytes};

/// The bytes that are decoded, trimmed or escaped in some place.
const SPECIAL: [bool; 256] = {
    let mut special = [false; 256];
    let mut byte = 0_u8;
    while byte < 128 {
        special[byte as usize] = matches!(byte, 0..=b' ' | b'%' | b'+' | b'"' | b'\\');
        byte += 1;
    }
    special
};

/// Writes the JSON of a path parameter or header field. Returns false, and writes nothing, if the
/// text is not plain.
pub(super) fn push_text(out: &mut String, parameter: &Parameter, raw: &str) -> bool {
    is_simple(parameter) && push(out, parameter, raw)
}

/// The pairs of a query, without an allocation. For three pairs, that saves 500 instructions over
/// `of_query`.
#[derive(Default)]
pub(super) struct ShortQuery<'q> {
    pairs: [RawPair<'q>; 12],
    /// The number of pairs; `None` if there are too many, or if a name is percent-encoded.
    count: Option<usize>,
}

#[derive(Default, Clone, Copy)]
struct RawPair<'q> {
    name: &'q [u8],
    value: &'q str,
}

impl<'q> ShortQuery<'q> {
    pub(super) fn read(&mut self, query: &'q str) {
        self.count = self.split(query);
    }

    fn split(&mut self, query: &'q str) -> Option<usize> {
        let mut count = 0;
        let mut start = 0;
        while let Some(rest @ [_, ..]) = query.as_bytes().get(start..) {
            let length = rest
                .iter()
                .position(|byte| matches!(byte, b'=' | b'&' | b'%' | b'+'))
                .unwrap_or(rest.len());
            let (name, behind) = rest.split_at(length);
            let value = match behind {
                [] | [b'&', ..] => start + length..start + length,
                [b'=', value @ ..] => {
                    let value_start = start + length + 1;
                    value_start..value_start + len_to(value, b'&')
                }
                _ => return None,
            };
            if value.end > start {
                *self.pairs.get_mut(count)? = RawPair { name, value: query.get(value.clone())? };
                count += 1;
            }
            start = value.end + 1;
        }
        Some(count)
    }

    /// Writes the JSON of a parameter. Returns `None`, and writes nothing, unless it is a single
    /// text that is not empty.
    pub(super) fn push(&self, out: &mut String, parameter: &Parameter) -> Option<Found> {
        let mut value = None;
        for pair in self.pairs.get(..self.count.filter(|_| is_simple(parameter))?)? {
            if same_bytes(pair.name, parameter.name.as_bytes())
                && value.replace(pair.value).is_some()
            {
                return None;
            }
        }
        match value {
            None => Some(Ok(false)),
            Some("") => None,
            Some(raw) if push(out, parameter, raw) => Some(Ok(true)),
            Some(raw) => Some(read_style::push_text(out, parameter, raw)),
        }
    }
}

fn is_simple(parameter: &Parameter) -> bool {
    matches!(parameter.style, Style::Simple | Style::Form)
        && !matches!(parameter.kind, Kind::Array(_) | Kind::Object(..) | Kind::Either(_))
}

fn push(out: &mut String, parameter: &Parameter, raw: &str) -> bool {
    // Without an early exit, the compiler unrolls the loop.
    if raw.bytes().fold(raw.is_empty(), |found, byte| found | SPECIAL[usize::from(byte)]) {
        return false;
    }
    if parameter.kind.is_unquoted(raw) {
        out.push_str(raw);
    } else {
        out.push('"');
        out.push_str(raw);
        out.push('"');
    }
    true
}

#[cfg(test)]
mod tests {
    use super::super::pairs::of_query;
    use super::*;
    use counterpart_test_support::random::{Random, sample_or_all, seed};

    fn parameter(random: &mut Random, place: fn(&'static str) -> Parameter) -> Parameter {
        const KINDS: &[Kind] = &[
            Kind::Text,
            Kind::Whole,
            Kind::Bare,
            Kind::Guess,
            Kind::Boolean,
            Kind::Number,
            Kind::Words(&["a"]),
            Kind::Array(&Kind::Whole),
            Kind::Object(&[("a", Kind::Text)], None),
            Kind::Either(&[Kind::Words(&["1"]), Kind::Whole]),
        ];
        let changes: [fn(Parameter) -> Parameter; 8] = [
            |own| own,
            Parameter::flat,
            Parameter::empty,
            Parameter::reserved,
            Parameter::label,
            Parameter::pipes,
            Parameter::deep,
            |own| own.content("application/json"),
        ];
        random.one(&changes)(place("a").kind(*random.one(KINDS)))
    }

    fn text(random: &mut Random) -> String {
        let pieces = [
            "1", "0", "-", ".", "a", "true", "null", ",", "=", "é", "%31", "%", "+", " ", "\t",
            "\"", "\\", "\x7f",
        ];
        (0..random.below(3)).map(|_| random.one_of(&pieces)).collect()
    }

    #[test]
    fn texts_are_written_as_by_the_general_code() {
        let mut random = Random::new(seed());
        let mut plain = 0;
        for _ in 0..sample_or_all(20_000, 1_000_000) {
            let place = if random.percent(50) { Parameter::path } else { Parameter::header };
            let parameter = parameter(&mut random, place);
            let raw = text(&mut random);
            let mut fast = String::new();
            let mut general = String::new();
            if push_text(&mut fast, &parameter, &raw) {
                assert_eq!(
                    read_style::push_text(&mut general, &parameter, &raw),
                    Ok(true),
                    "{parameter:?} {raw}"
                );
                plain += 1;
            }
            assert_eq!(fast, general, "{parameter:?} {raw}");
        }
        assert!(plain > 1000, "{plain}");
    }

    #[test]
    fn pairs_are_written_as_by_the_general_code() {
        let mut random = Random::new(seed());
        let mut plain = 0;
        for _ in 0..sample_or_all(20_000, 1_000_000) {
            let parameter = parameter(&mut random, Parameter::query);
            let mut query = String::new();
            let most = if random.percent(10) { 16 } else { 3 };
            for _ in 0..=random.below(most) {
                query += random.one_of(&[
                    "a=", "&a=", "&a=", "&%61=", "&b=", "&b=", "&a", "&a[a]=", "&&", "&=",
                ]);
                query += &text(&mut random);
            }
            let mut short = ShortQuery::default();
            short.read(&query);
            let mut fast = String::new();
            let mut general = String::new();
            if let Some(found) = short.push(&mut fast, &parameter) {
                let expected = read_style::push_pairs(
                    &mut general,
                    &parameter,
                    &of_query(&query),
                    &[parameter],
                );
                assert_eq!(found, expected, "{parameter:?} {query}");
                plain += usize::from(found == Ok(true));
            }
            assert_eq!(fast, general, "{parameter:?} {query}");
        }
        assert!(plain > 500, "{plain}");
    }
}
