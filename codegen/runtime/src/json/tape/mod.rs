//! A tape: the structure of a JSON text, written in a single pass. Values are decoded from it
//! afterwards.

mod build;
mod index;
#[cfg(feature = "client")]
pub(crate) mod outline;
#[cfg(any(feature = "client", feature = "server"))]
mod scalars;

pub(crate) use index::{Child, FEW, Index, NameFilter};

use crate::json::decoding::enumeration::Listing;
use crate::json::decoding::limits::Limits;
use crate::json::decoding::meter::AnyMeter;
use crate::json::decoding::notes::Notes;
use crate::json::decoding::union::{Probes, Survey, Tracker, VerdictCache, Visits};
use crate::json::error_text::json as error_text;
use crate::json::scan::{same_bytes, significant, unescape, utf8};
use crate::json::{Mode, SyntaxError};
use std::borrow::Cow;
use std::cell::Cell;
use std::ops::Range;

const FLAG: u32 = 1 << 31;

/// `at` is the first byte, with a flag for arrays and objects. `end` depends on the type: for an
/// array or object it is the node after its last descendant; for a string its closing quote, with a
/// flag if it contains escapes; otherwise the byte after the value.
#[derive(Clone, Copy)]
struct Node {
    at: u32,
    end: u32,
}

impl Node {
    /// The node that is returned for invalid indexes: an empty null.
    const NONE: Self = Self { at: 0, end: 0 };

    fn bytes(self) -> Range<usize> {
        (self.at & !FLAG) as usize..(self.end & !FLAG) as usize
    }

    /// The node after the value at `node`. The branch is well predicted, which avoids a data
    /// dependency on `self.end`.
    #[inline]
    fn after(self, node: u32) -> u32 {
        if self.at & FLAG == 0 {
            return node + 1;
        }
        std::hint::cold_path();
        self.end
    }

    /// The range between the quotes of a string.
    fn inside(self) -> Range<usize> {
        self.at as usize + 1..(self.end & !FLAG) as usize
    }
}

/// The structure of a JSON text, and the violations found in it.
pub struct Tape<'a> {
    text: &'a str,
    nodes: Vec<Node>,
    /// Whether strings may be decoded as numbers.
    pub(crate) lax: Cell<bool>,
    pub(crate) notes: Notes,
    pub(crate) limits: Limits,
    pub(crate) meter: AnyMeter<'a>,
    pub(crate) visits: Visits,
    pub(crate) verdicts: VerdictCache,
    pub(crate) tracker: Tracker,
    pub(crate) probes: Probes,
    pub(crate) survey: Survey,
    /// The discriminator that a union has read before it decodes a variant: the node of the object,
    /// and the name.
    pub(crate) set_aside: Cell<Option<(u32, &'static str)>>,
    /// The node for which an open union is trying a variant.
    pub(crate) tried: Cell<Option<u32>>,
    pub(crate) mode: Cell<Mode>,
    /// True if the text is read tolerantly, even while `mode` is stricter for a part of it.
    pub(crate) has_tolerance: Cell<bool>,
    pub(crate) listing: Cell<Listing>,
    /// True if the outermost object has none of the properties that some type has asked for.
    pub(crate) has_unmatched_object: Cell<bool>,
    /// True if a value can only be read with [conversions](crate::json::decoding::conversion).
    pub(crate) has_conversions: Cell<bool>,
}

/// A text and its nodes. It is a quarter of the size of a [`Tape`], so a caller that moves this and
/// then creates the tape in its place saves about 200 instructions.
pub(crate) struct Scanned<'a> {
    text: &'a str,
    nodes: Vec<Node>,
}

impl<'a> Scanned<'a> {
    pub(crate) fn new(bytes: &'a [u8]) -> Result<Self, SyntaxError> {
        let refuse = |at, message| SyntaxError { at, message };
        if bytes.len() >= FLAG as usize {
            return Err(refuse(0, error_text::TOO_LONG));
        }
        if bytes.starts_with(&[0xEF, 0xBB, 0xBF]) {
            return Err(refuse(0, error_text::BYTE_ORDER_MARK));
        }
        let text = utf8(bytes).map_err(|error| refuse(error.valid_up_to(), error_text::UTF_8))?;
        Ok(Self { text, nodes: build::nodes(bytes)? })
    }

    #[inline]
    pub(crate) fn into_tape(self, mode: Mode, meter: AnyMeter<'a>) -> Tape<'a> {
        Tape {
            text: self.text,
            nodes: self.nodes,
            lax: Cell::new(false),
            notes: Notes::default(),
            limits: Limits::new(),
            meter,
            visits: Visits::default(),
            verdicts: VerdictCache::default(),
            tracker: Tracker::default(),
            probes: Probes::default(),
            survey: Survey::default(),
            set_aside: Cell::new(None),
            tried: Cell::new(None),
            mode: Cell::new(mode),
            has_tolerance: Cell::new(mode.is_tolerant()),
            listing: Cell::new(Listing::Optional),
            has_unmatched_object: Cell::new(false),
            has_conversions: Cell::new(false),
        }
    }
}

impl<'a> Tape<'a> {
    /// Scans a complete JSON text.
    pub fn new(bytes: &'a [u8]) -> Result<Self, SyntaxError> {
        Scanned::new(bytes).map(|scanned| scanned.into_tape(Mode::Strict, None))
    }

    #[inline]
    fn node(&self, node: u32) -> Node {
        let Some(node) = self.nodes.get(node as usize) else {
            std::hint::cold_path();
            return Node::NONE;
        };
        *node
    }

    /// The first byte of a value or key.
    #[inline]
    pub(crate) fn byte(&self, node: u32) -> u8 {
        self.text.as_bytes().get(self.node(node).bytes().start).copied().unwrap_or(b'n')
    }

    /// The node after the last descendant of an array or object.
    #[inline]
    pub(crate) fn end(&self, node: u32) -> u32 {
        self.node(node).end
    }

    /// The node after a value.
    #[inline]
    pub(crate) fn after(&self, node: u32) -> u32 {
        self.node(node).after(node)
    }

    /// The text of a number or literal.
    pub(crate) fn scalar(&self, node: u32) -> &str {
        self.text.get(self.node(node).bytes()).unwrap_or_default()
    }

    /// A string or key with its escapes resolved.
    #[inline]
    pub(crate) fn str(&self, node: u32) -> Cow<'_, str> {
        let node = self.node(node);
        let text = self.text.get(node.inside()).unwrap_or_default();
        if node.end & FLAG == 0 { Cow::Borrowed(text) } else { Cow::Owned(unescape(text)) }
    }

    /// A string without escapes.
    pub(crate) fn plain_str(&self, node: u32) -> Option<&str> {
        let Node { at, end } = self.node(node);
        if end & FLAG == 0 { self.text.get(at as usize + 1..end as usize) } else { None }
    }

    /// The value at `node`, if it is a string without escapes.
    #[inline]
    pub(crate) fn as_plain_str(&self, node: u32) -> Option<&str> {
        // The flags of escapes, arrays and objects put the range outside of the text.
        let Node { at, end } = *self.nodes.get(node as usize)?;
        let at = at as usize;
        let end = end as usize;
        let bytes = self.text.as_bytes();
        // With both quotes known, the compiler omits the slower checks for character boundaries.
        if bytes.get(end) != Some(&b'"') || at >= end || bytes.get(at) != Some(&b'"') {
            return None;
        }
        self.text.get(at..end)?.strip_prefix('"')
    }

    /// The text of a number or literal. Other values yield nothing, or bytes that start with a
    /// quote.
    #[inline]
    pub(crate) fn scalar_bytes(&self, node: u32) -> Option<&[u8]> {
        let Node { at, end } = *self.nodes.get(node as usize)?;
        self.text.as_bytes().get(at as usize..end as usize)
    }

    #[inline]
    fn plain_bytes(&self, Node { at, end }: Node) -> Option<&[u8]> {
        self.text.as_bytes().get(at as usize + 1..end as usize)
    }

    /// Whether a string or key equals `name`.
    #[inline]
    pub(crate) fn key_is(&self, node: u32, name: &str) -> bool {
        self.is(self.node(node), name)
    }

    #[expect(clippy::inline_always, reason = "one comparison rules out most keys")]
    #[inline(always)]
    fn is(&self, node: Node, name: &str) -> bool {
        self.is_plain(node, name) || node.end & FLAG != 0 && self.is_escaped(node, name)
    }

    /// Whether a string or key has no escapes and equals `name`.
    #[expect(clippy::inline_always, reason = "one comparison rules out most keys")]
    #[inline(always)]
    fn is_plain(&self, node: Node, name: &str) -> bool {
        let start = node.at as usize + 1;
        // Most other keys differ in length. The flag of keys with escapes makes them seem huge.
        start + name.len() == node.end as usize
            && self
                .text
                .as_bytes()
                .get(start..start + name.len())
                .is_some_and(|key| same_bytes(key, name.as_bytes()))
    }

    #[cold]
    fn is_escaped(&self, node: Node, name: &str) -> bool {
        self.text.get(node.inside()).is_some_and(|text| unescape(text) == name)
    }

    /// Whether a value is a string without escapes that equals `text`.
    #[inline]
    pub(crate) fn is_plain_string(&self, node: u32, text: &str) -> bool {
        matches!(self.scalar_bytes(node), Some([b'"', inside @ ..]) if same_bytes(inside, text.as_bytes()))
    }

    /// Whether a key has escapes and equals `name`.
    #[inline]
    pub(crate) fn is_escaped_key(&self, key: u32, name: &str) -> bool {
        self.node(key).end & FLAG != 0 && self.is_escaped(self.node(key), name)
    }

    /// The node after a property, if its key has no escapes and equals `name`.
    #[expect(clippy::inline_always, reason = "the caller knows a bound for the length of the name")]
    #[inline(always)]
    pub(crate) fn after_property(&self, key: u32, name: &str) -> Option<u32> {
        let [name_node, value] = *self.nodes.get(key as usize..key as usize + 2)? else {
            return None;
        };
        self.is_plain(name_node, name).then(|| value.after(key + 1))
    }

    /// The value of a property, if the value at `node` is an object that has it.
    #[inline]
    pub(crate) fn member(&self, node: u32, name: &str) -> Option<u32> {
        let end = if self.byte(node) == b'{' { self.end(node) } else { 0 };
        self.search(Child { node: node + 1, position: 0 }, end, name).map(|key| key.node + 1)
    }

    /// The first key with this name, from the key `from` to the node `end`.
    #[expect(clippy::inline_always, reason = "most searches end after a few keys")]
    #[inline(always)]
    pub(crate) fn search(&self, from: Child, end: u32, name: &str) -> Option<Child> {
        for (position, (node, key)) in (from.position..).zip(self.key_nodes(from.node, end)) {
            if self.is(key, name) {
                return Some(Child { node, position });
            }
        }
        None
    }

    /// The keys from `key` to the node `end`.
    #[inline]
    fn key_nodes(&self, key: u32, end: u32) -> impl Iterator<Item = (u32, Node)> {
        let nodes = self.nodes.get(..end as usize).unwrap_or_default();
        let mut next = key;
        std::iter::from_fn(move || {
            let [key, value] = *nodes.get(next as usize..next as usize + 2)? else { return None };
            let after = value.after(next + 1);
            Some((std::mem::replace(&mut next, after), key))
        })
    }

    pub(crate) fn same_key(&self, left: u32, right: u32) -> bool {
        let one = self.node(left);
        let other = self.node(right);
        if (one.end | other.end) & FLAG == 0 && one.bytes().len() != other.bytes().len() {
            return false;
        }
        match (self.plain_bytes(one), self.plain_bytes(other)) {
            (Some(left), Some(right)) => same_bytes(left, right),
            _ => self.str(left) == self.str(right),
        }
    }

    /// The keys of an object.
    #[inline]
    pub(crate) fn keys(&self, node: u32) -> impl Iterator<Item = u32> {
        self.children(node, 1)
    }

    /// The items of an array.
    #[inline]
    pub(crate) fn elements(&self, node: u32) -> impl Iterator<Item = u32> {
        self.children(node, 0)
    }

    #[inline]
    fn children(&self, node: u32, key: u32) -> impl Iterator<Item = u32> {
        let nodes = self.nodes.get(..self.end(node) as usize).unwrap_or_default();
        let mut next = node + 1;
        std::iter::from_fn(move || {
            let after = nodes.get((next + key) as usize)?.after(next + key);
            Some(std::mem::replace(&mut next, after))
        })
    }

    /// The text of a value.
    pub(crate) fn raw(&self, node: u32) -> &str {
        let Range { start, end } = self.node(node).bytes();
        let end = match self.byte(node) {
            b'"' => end + 1,
            b'{' | b'[' => self.byte_after(node),
            _ => end,
        };
        self.text.get(start..end).unwrap_or_default()
    }

    /// A value's tokens, which are equal for texts that only differ in white space.
    #[cfg(feature = "client")]
    pub(crate) fn tokens(&self, node: u32) -> Vec<u8> {
        let mut tokens = Vec::with_capacity(2 * self.raw_len(node));
        for node in node..self.after(node) {
            let first = self.byte(node);
            if matches!(first, b'{' | b'[') {
                // The number of descendants stands in for the closing bracket.
                tokens.push(first);
                tokens.extend((self.after(node) - node).to_le_bytes());
            } else {
                tokens.extend_from_slice(self.raw(node).as_bytes());
                tokens.push(b',');
            }
        }
        tokens
    }

    /// The approximate length of a value. It may include white space after the value.
    pub(crate) fn raw_len(&self, node: u32) -> usize {
        let behind = self
            .nodes
            .get(self.after(node) as usize)
            .map_or(self.text.len(), |next| next.bytes().start);
        behind.saturating_sub(self.node(node).bytes().start)
    }

    /// The byte after an array or object, found by skipping the closing brackets after its last
    /// descendant.
    fn byte_after(&self, node: u32) -> usize {
        let after = self.after(node);
        let within = self.nodes.get(node as usize..after as usize).unwrap_or_default();
        // the arrays and objects that end together: the value itself, its last child, the last
        // child of that
        let open =
            within.iter().filter(|within| within.at & FLAG != 0 && within.end == after).count();
        let last = after.wrapping_sub(1);
        let mut byte = match self.byte(last) {
            b'{' | b'[' => self.node(last).bytes().start + 1,
            b'"' => self.node(last).bytes().end + 1,
            _ => self.node(last).bytes().end,
        };
        for _ in 0..open {
            significant(self.text.as_bytes(), &mut byte);
            byte += 1;
        }
        byte
    }
}
