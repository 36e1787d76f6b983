//! The tape of an array whose items were written one by one, so that their positions are known.

use super::{FLAG, Node, Scanned};
use std::ops::Range;

impl<'a> Scanned<'a> {
    /// The nodes of a valid JSON array with items at these ranges. Returns `None` unless they are
    /// numbers, literals and strings without escapes. For six short items, this takes 260
    /// instructions less than a scan.
    pub(crate) fn of_scalars(
        text: &'a str,
        items: impl Iterator<Item = Range<usize>>,
    ) -> Option<Self> {
        if text.len() >= FLAG as usize || memchr::memchr(b'\\', text.as_bytes()).is_some() {
            return None;
        }
        let mut nodes = Vec::with_capacity(items.size_hint().1? + 1);
        nodes.push(Node::NONE);
        for item in items {
            let end = match text.as_bytes().get(item.clone())? {
                [b'"', .., b'"'] => item.end - 1,
                [b'0'..=b'9']
                | [b'-' | b'0'..=b'9' | b't' | b'f' | b'n', .., b'0'..=b'9' | b'e' | b'l'] => {
                    item.end
                }
                _ => return None,
            };
            nodes.push(Node { at: item.start.try_into().ok()?, end: end.try_into().ok()? });
        }
        *nodes.first_mut()? = Node { at: FLAG, end: nodes.len().try_into().ok()? };
        Some(Self { text, nodes })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use counterpart_test_support::random::{Random, sample_or_all, seed};

    #[test]
    fn the_nodes_are_those_of_a_scan() {
        const PLAIN: &[&str] =
            &["0", "-1", "1.5e3", "true", "false", "null", r#""""#, r#""a, é""#, r#""[""#];
        const OTHERS: &[&str] =
            &[" 1", "1 ", r#""a" "#, r#""\n""#, r#""\"""#, "[]", "[1]", r#"{"a":1}"#];
        let nodes = |scanned: Scanned<'_>| {
            scanned.nodes.iter().map(|node| (node.at, node.end)).collect::<Vec<_>>()
        };
        let mut random = Random::new(seed());
        for _ in 0..sample_or_all(2000, 100_000) {
            let mut text = String::from("[");
            let mut items = Vec::new();
            let mut is_plain = true;
            for index in 0..random.below(5) {
                let kinds = if random.percent(85) { PLAIN } else { OTHERS };
                let item = random.one_of(kinds);
                text += if index > 0 { "," } else { "" };
                items.push(text.len()..text.len() + item.len());
                text += item;
                is_plain &= kinds == PLAIN;
            }
            text += "]";
            let expected = is_plain.then(|| nodes(Scanned::new(text.as_bytes()).unwrap()));
            assert_eq!(
                Scanned::of_scalars(&text, items.into_iter()).map(nodes),
                expected,
                "{text}"
            );
        }
    }
}
