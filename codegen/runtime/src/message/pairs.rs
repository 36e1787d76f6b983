//! Names and values in queries, cookies and forms.

use super::percent::{Plus, decode};
use std::borrow::Cow;
use std::collections::HashMap;

/// `name=value`, with the value still percent-encoded.
#[derive(Debug, Clone)]
pub(crate) struct Pair<'q> {
    /// The decoded name, or the original text if it is malformed.
    pub(crate) name: Cow<'q, str>,
    pub(crate) value: &'q str,
}

/// The pairs of a query or a form.
pub(crate) fn of_query(query: &str) -> Vec<Pair<'_>> {
    // Three short pairs take 1,390 instructions with `split` and `split_once`, and 750 this way.
    let mut pairs = Vec::new();
    let mut rest = query;
    while !rest.is_empty() {
        let (mut length, mut is_encoded) = (0, false);
        for byte in rest.bytes().take_while(|byte| !matches!(byte, b'=' | b'&')) {
            length += 1;
            is_encoded |= matches!(byte, b'%' | b'+');
        }
        let (name, behind) = rest.split_at(length);
        let (value, behind) = behind.split_at(memchr::memchr(b'&', behind.as_bytes()).unwrap_or(behind.len()));
        if !name.is_empty() || !value.is_empty() {
            let decoded = if is_encoded { decode(name, Plus::Space) } else { None };
            pairs
                .push(Pair { name: decoded.unwrap_or(Cow::Borrowed(name)), value: value.get(1..).unwrap_or_default() });
        }
        rest = behind.get(1..).unwrap_or_default();
    }
    pairs
}

/// The pairs of a `Cookie` header.
pub(crate) fn of_cookies(cookies: &str) -> Vec<Pair<'_>> {
    let unquoted = |value| str::strip_prefix(value, '"').and_then(|value| value.strip_suffix('"')).unwrap_or(value);
    let pairs = cookies.split(';').map(str::trim).filter(|pair| !pair.is_empty());
    pairs.map(|pair| of(pair, Plus::Itself)).map(|pair| Pair { value: unquoted(pair.value), ..pair }).collect()
}

fn of(pair: &str, plus: Plus) -> Pair<'_> {
    let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
    Pair { name: decode(name, plus).unwrap_or(Cow::Borrowed(name)), value }
}

/// Groups values by name, in the order in which each name first occurs.
pub(crate) fn grouped<'p, 'q: 'p>(pairs: impl Iterator<Item = &'p Pair<'q>>) -> Vec<(&'p str, Vec<&'p str>)> {
    let mut groups: Vec<(&str, Vec<&str>)> = Vec::new();
    let mut places: HashMap<&str, usize> = HashMap::new();
    for pair in pairs {
        let place = *places.entry(&pair.name).or_insert(groups.len());
        match groups.get_mut(place) {
            Some((_, values)) => values.push(pair.value),
            None => groups.push((&pair.name, vec![pair.value])),
        }
    }
    groups
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_test_support::random::{Random, sample_or_all, seed};

    #[test]
    fn queries_are_split_at_ampersands_and_the_first_equals_sign() {
        let mut random = Random::new(seed());
        let pieces = ["&", "&", "=", "=", "a", "é", "+", "%41", "%"];
        for _ in 0..sample_or_all(5000, 500_000) {
            let query: String = (0..random.below(9)).map(|_| random.one_of(&pieces)).collect();
            let expected = query.split('&').filter(|pair| !pair.is_empty()).map(|pair| of(pair, Plus::Space));
            assert_eq!(format!("{:?}", of_query(&query)), format!("{:?}", expected.collect::<Vec<_>>()), "{query}");
        }
    }
}
