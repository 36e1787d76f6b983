//! Copies an encoded message without some of its fields.

use crate::wire::{Content, OpenRecord, Record, Records};

/// The value of an `Any` can be nested to any depth. prost refuses messages from a depth of 100.
const MAX_DEPTH: usize = 128;

/// The action for each affected field, sorted by its message's full name and its number.
#[derive(Debug, Clone, Copy)]
pub struct Filter(pub &'static [(&'static str, u32, Action)]);

/// What a [`Filter`] does to a field.
#[derive(Debug, Clone, Copy)]
pub enum Action {
    /// Drops the field.
    Clear,
    /// Replaces a proto2 `required` field, which receivers insist on, with this encoded default.
    Reset(&'static [u8]),
    /// Filters the field's message, which has this full name.
    Enter(&'static str),
    /// Filters the value of an `Any`.
    Unpack,
}

impl Filter {
    /// Filters an encoded message, except for the `kept` fields. Returns `None` if the message is
    /// malformed or too deep.
    pub(crate) fn apply(self, message: &str, encoded: &[u8], kept: &[&[u32]]) -> Option<Vec<u8>> {
        let out = Vec::with_capacity(encoded.len());
        let mut pass = Pass { filter: self, kept, path: Vec::new(), out };
        pass.message(message, encoded)?;
        Some(pass.out)
    }

    /// Returns true if the field itself is marked, rather than one inside it.
    #[cfg(feature = "serde")]
    pub(crate) fn clears(self, message: &str, number: u32) -> bool {
        matches!(self.of_message(message).action(number), Some(Action::Clear | Action::Reset(_)))
    }

    fn of_message(self, message: &str) -> Self {
        let (_, rest) = self.0.split_at(self.0.partition_point(|(own, ..)| *own < message));
        Self(rest.split_at(rest.iter().take_while(|(own, ..)| *own == message).count()).0)
    }

    /// Finds a field in the filter of a single message.
    fn action(self, number: u32) -> Option<Action> {
        self.0.iter().find(|(_, own, _)| *own == number).map(|(.., action)| *action)
    }
}

/// One run of a filter.
struct Pass<'k> {
    filter: Filter,
    kept: &'k [&'k [u32]],
    /// The field numbers that lead to the current record.
    path: Vec<u32>,
    out: Vec<u8>,
}

impl Pass<'_> {
    fn message(&mut self, name: &str, encoded: &[u8]) -> Option<()> {
        let fields = self.filter.of_message(name);
        if fields.0.is_empty() {
            self.out.extend_from_slice(encoded);
            return Some(());
        }
        if self.path.len() > MAX_DEPTH {
            return None;
        }

        let is_any = matches!(fields.0, [(.., Action::Unpack)]);
        let packed = if is_any { packed_type(encoded)? } else { "" };
        for record in Records(encoded) {
            let record = record.ok()?;
            self.path.push(record.number);
            match fields.action(record.number).filter(|_| !self.kept.contains(&&*self.path)) {
                None => self.out.extend_from_slice(record.bytes),
                Some(Action::Clear) => {}
                Some(Action::Reset(default)) => self.out.extend_from_slice(default),
                Some(Action::Enter(inner)) => self.nested(inner, &record)?,
                Some(Action::Unpack) => self.nested(packed, &record)?,
            }
            self.path.pop();
        }
        Some(())
    }

    fn nested(&mut self, name: &str, record: &Record<'_>) -> Option<()> {
        let is_group = matches!(record.content, Content::Group(_));
        let open = if is_group { OpenRecord::group } else { OpenRecord::delimited };
        let open = open(record.number, &mut self.out);
        self.message(name, record.content.message().ok()?)?;
        open.close(&mut self.out);
        Some(())
    }
}

/// Returns the full name in the URL of an encoded `Any`.
fn packed_type(any: &[u8]) -> Option<&str> {
    let url = Records::trusted(any).filter(|record| record.number == 1).last();
    let url = url.map_or(Ok(&[][..]), |url| url.content.message()).ok()?;
    str::from_utf8(url).ok()?.rsplit('/').next()
}

#[cfg(test)]
mod tests {
    use super::Action::{Clear, Enter};
    use super::*;

    const NODES: Filter = Filter(&[("Node", 1, Clear), ("Node", 2, Enter("Node"))]);

    #[test]
    fn lengths_shrink_and_unknown_fields_stay() {
        let secret = [&b"\x0a\xc8\x01"[..], &[7; 200]].concat();
        let node =
            [b"\x12\xcd\x01", &secret[..], b"\x18\x05", b"\x13\x08\x01\x18\x06\x14"].concat();
        let filtered = NODES.apply("Node", &node, &[]).unwrap();
        assert_eq!(filtered, b"\x12\x02\x18\x05\x13\x18\x06\x14");
    }

    #[test]
    fn a_malformed_or_deep_message_is_refused() {
        assert_eq!(NODES.apply("Node", b"\x12\x02\x0a\x05", &[]), None);

        let nest = |depth| {
            (0..depth).fold(Vec::new(), |inner, _| {
                let mut outer = Vec::new();
                prost::encoding::bytes::encode(2, &inner, &mut outer);
                outer
            })
        };
        assert_eq!(NODES.apply("Node", &nest(MAX_DEPTH), &[]), Some(nest(MAX_DEPTH)));
        assert_eq!(NODES.apply("Node", &nest(MAX_DEPTH + 1), &[]), None);
    }
}
