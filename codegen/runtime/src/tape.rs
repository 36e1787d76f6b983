//! A tape: the structure of a JSON text, written in a single pass. Values are decoded from it afterwards.

use crate::decode::Mode;
use crate::enumeration::Listing;
use crate::error_text::json as error_text;
use crate::notes::Notes;
use crate::scan::{plain_len, same_bytes, scalar_len, significant, skip_escapes, unescape};
use crate::violation::SyntaxError;
use std::borrow::Cow;
use std::cell::Cell;
use std::ops::Range;

/// The maximum depth of arrays and objects.
const MAX_DEPTH: usize = 128;
const FLAG: u32 = 1 << 31;
/// Marks texts in which strings may stand for values of any type, as in parameters and forms.
const LAX: bool = true;

/// `at` is the first byte, with a flag for arrays and objects. `end` depends on the type: for an array or object it is
/// the node after its last descendant; for a string its closing quote, with a flag if it contains escapes; otherwise
/// the byte after the value.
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
    /// The node after the value at `node`. The branch is well predicted, which avoids a data dependency on `self.end`.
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
    /// Whether strings may be decoded as numbers and booleans.
    pub(crate) lax: Cell<bool>,
    pub(crate) notes: Notes,
    /// The discriminator that a union has read before it decodes a variant: the node of the object, and the name.
    pub(crate) set_aside: Cell<Option<(u32, &'static str)>>,
    pub(crate) mode: Cell<Mode>,
    pub(crate) listing: Cell<Listing>,
}

impl<'a> Tape<'a> {
    /// Scans a complete JSON text.
    pub fn new(bytes: &'a [u8]) -> Result<Self, SyntaxError> {
        Self::read(bytes, !LAX)
    }

    /// Scans a text in which strings may stand for numbers and booleans, as in parameters and forms.
    pub fn of_texts(text: &'a str) -> Result<Self, SyntaxError> {
        Self::read(text.as_bytes(), LAX)
    }

    fn read(bytes: &'a [u8], lax: bool) -> Result<Self, SyntaxError> {
        let refuse = |at, message| SyntaxError { at, message };
        if bytes.len() >= FLAG as usize {
            return Err(refuse(0, error_text::TOO_LONG));
        }
        if bytes.starts_with(&[0xEF, 0xBB, 0xBF]) {
            return Err(refuse(0, error_text::BYTE_ORDER_MARK));
        }
        let text = std::str::from_utf8(bytes).map_err(|error| refuse(error.valid_up_to(), error_text::UTF_8))?;
        let mut scan = Scan::new(bytes);
        scan.run()?;
        let nodes = scan.nodes;
        let (set_aside, mode, listing) = (Cell::new(None), Cell::new(Mode::Strict), Cell::new(Listing::Optional));
        Ok(Self { text, notes: Notes::new(nodes.len()), nodes, lax: Cell::new(lax), set_aside, mode, listing })
    }

    #[inline]
    fn node(&self, node: u32) -> Node {
        self.nodes.get(node as usize).copied().unwrap_or(Node::NONE)
    }
    /// The first byte of a value or key.
    #[inline]
    pub(crate) fn byte(&self, node: u32) -> u8 {
        self.text.as_bytes().get(self.node(node).bytes().start).copied().unwrap_or(b'n')
    }
    /// The node after the last descendant of an array or object.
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
    #[inline]
    pub(crate) fn key_is(&self, node: u32, name: &str) -> bool {
        self.is(self.node(node), name)
    }
    /// Whether a string or key equals `name`.
    #[expect(clippy::inline_always, reason = "asked of every member, most often to be told no by one comparison")]
    #[inline(always)]
    fn is(&self, Node { at, end }: Node, name: &str) -> bool {
        // Most other keys differ in length, and one comparison finds that out. The flag of keys with escapes makes them
        // seem huge.
        if end.wrapping_sub(at) as usize != name.len() + 1 {
            return end & FLAG != 0 && self.is_escaped(Node { at, end }, name);
        }
        let bytes = self.text.as_bytes().get(at as usize + 1..end as usize);
        bytes.is_some_and(|bytes| same_bytes(bytes, name.as_bytes()))
    }
    #[cold]
    fn is_escaped(&self, node: Node, name: &str) -> bool {
        self.text.get(node.inside()).is_some_and(|text| unescape(text) == name)
    }
    /// Whether a property has this name, and the node after the property.
    #[inline]
    pub(crate) fn member_at(&self, key: u32, name: &str) -> (bool, u32) {
        (self.is(self.node(key), name), self.after(key + 1))
    }
    /// The value of a property, if the value at `node` is an object that has it.
    pub(crate) fn member(&self, node: u32, name: &str) -> Option<u32> {
        let end = if self.byte(node) == b'{' { self.end(node) } else { 0 };
        let mut rest = self.nodes.get(node as usize + 1..end as usize).unwrap_or_default();
        while let [key, value, behind @ ..] = rest {
            if self.is(*key, name) {
                #[expect(clippy::cast_possible_truncation, reason = "a tape has fewer nodes than its text has bytes")]
                return Some(end - rest.len() as u32 + 1);
            }
            rest = behind;
            if value.at & FLAG != 0 {
                rest = self.nodes.get(value.end as usize..end as usize).unwrap_or_default();
            }
        }
        None
    }
    pub(crate) fn same_key(&self, left: u32, right: u32) -> bool {
        let (one, other) = (self.node(left), self.node(right));
        if (one.end | other.end) & FLAG == 0 && one.bytes().len() != other.bytes().len() {
            return false;
        }
        match (self.plain_str(left), self.plain_str(right)) {
            (Some(left), Some(right)) => left == right,
            _ => self.str(left) == self.str(right),
        }
    }
    /// The keys of an object.
    pub(crate) fn keys(&self, node: u32) -> impl Iterator<Item = u32> {
        self.children(node, 1)
    }
    /// The items of an array.
    pub(crate) fn elements(&self, node: u32) -> impl Iterator<Item = u32> {
        self.children(node, 0)
    }
    fn children(&self, node: u32, key: u32) -> impl Iterator<Item = u32> {
        let (end, mut next) = (self.end(node), node + 1);
        std::iter::from_fn(move || {
            let child = Some(next).filter(|child| *child < end)?;
            next = self.after(child + key);
            Some(child)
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
    /// The approximate length of a value. It may include white space after the value.
    pub(crate) fn raw_len(&self, node: u32) -> usize {
        let behind = self.nodes.get(self.after(node) as usize).map_or(self.text.len(), |next| next.bytes().start);
        behind.saturating_sub(self.node(node).bytes().start)
    }
    /// The byte after an array or object, found by skipping the closing brackets after its last descendant.
    fn byte_after(&self, node: u32) -> usize {
        let after = self.after(node);
        let within = self.nodes.get(node as usize..after as usize).unwrap_or_default();
        // the arrays and objects that end together: the value itself, its last child, the last child of that
        let open = within.iter().filter(|within| within.at & FLAG != 0 && within.end == after).count();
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

/// The state while a tape is written. The position in the text is passed as an argument, which keeps it in a register.
struct Scan<'a> {
    bytes: &'a [u8],
    nodes: Vec<Node>,
    open: Open,
    /// The enclosing arrays and objects.
    outer: Vec<Open>,
}

/// An open array or object: its node, and the byte that closes it; 0 at the top level.
#[derive(Clone, Copy)]
struct Open {
    node: usize,
    closing: u8,
}

/// Aborts the scan with a position and a message.
fn fault<T>(at: usize, message: &'static str) -> Result<T, SyntaxError> {
    Err(SyntaxError { at, message })
}

impl<'a> Scan<'a> {
    fn new(bytes: &'a [u8]) -> Self {
        let nodes = Vec::with_capacity(bytes.len() / 12 + 4);
        Self { bytes, nodes, open: Open { node: 0, closing: 0 }, outer: Vec::with_capacity(16) }
    }

    fn run(&mut self) -> Result<(), SyntaxError> {
        let mut at = 0;
        loop {
            let mut byte = significant(self.bytes, &mut at);
            if self.open.closing == b'}' {
                byte = self.key(byte, &mut at)?;
            }
            if self.value(byte, &mut at)? {
                continue;
            }
            if self.close(&mut at)? {
                return Ok(());
            }
        }
    }

    #[expect(clippy::cast_possible_truncation, reason = "texts and tapes are shorter than 2^31")]
    fn push(&mut self, at: usize, end: usize, flags: (u32, u32)) {
        self.nodes.push(Node { at: at as u32 | flags.0, end: end as u32 | flags.1 });
    }

    #[inline]
    fn key(&mut self, byte: u8, at: &mut usize) -> Result<u8, SyntaxError> {
        if byte != b'"' {
            return fault(*at, error_text::PROPERTY_NAME);
        }
        self.string(at)?;
        if significant(self.bytes, at) != b':' {
            return fault(*at, error_text::COLON);
        }
        *at += 1;
        Ok(significant(self.bytes, at))
    }

    #[expect(clippy::inline_always, reason = "half of a text is strings, and most of them are short")]
    #[inline(always)]
    fn string(&mut self, at: &mut usize) -> Result<(), SyntaxError> {
        let mut end = *at + 1 + plain_len(self.bytes.get(*at + 1..).unwrap_or_default());
        let mut flags = (0, 0);
        if self.bytes.get(end) != Some(&b'"') {
            (end, flags.1) = (skip_escapes(self.bytes, end)?, FLAG);
        }
        self.push(*at, end, flags);
        *at = end + 1;
        Ok(())
    }

    /// Reads a scalar, or opens an array or object. Returns whether it opened one that is not empty.
    #[inline]
    fn value(&mut self, byte: u8, at: &mut usize) -> Result<bool, SyntaxError> {
        match byte {
            b'"' => self.string(at)?,
            b'{' | b'[' => {
                if self.outer.len() >= MAX_DEPTH {
                    return fault(*at, error_text::TOO_DEEP);
                }
                self.push(*at, self.nodes.len() + 1, (FLAG, 0));
                *at += 1;
                if significant(self.bytes, at) != byte + 2 {
                    self.outer.push(self.open);
                    self.open = Open { node: self.nodes.len() - 1, closing: byte + 2 };
                    return Ok(true);
                }
                *at += 1;
            }
            _ => {
                let Some(len) = scalar_len(self.bytes.get(*at..).unwrap_or_default()) else {
                    return fault(*at, error_text::VALUE);
                };
                self.push(*at, *at + len, (0, 0));
                *at += len;
            }
        }
        Ok(false)
    }

    /// Continues after a value, closing arrays and objects that end. Returns whether the text ends.
    #[inline]
    fn close(&mut self, at: &mut usize) -> Result<bool, SyntaxError> {
        loop {
            let byte = significant(self.bytes, at);
            let Open { node, closing } = self.open;
            if closing == 0 {
                let ended = *at == self.bytes.len();
                return if ended { Ok(true) } else { fault(*at, error_text::TRAILING) };
            }
            if byte == b',' {
                *at += 1;
                return Ok(false);
            }
            if byte != closing {
                return fault(*at, error_text::COMMA);
            }
            *at += 1;
            #[expect(clippy::cast_possible_truncation, reason = "a tape has fewer nodes than its text has bytes")]
            let end = self.nodes.len() as u32;
            if let Some(node) = self.nodes.get_mut(node) {
                node.end = end;
            }
            self.open = self.outer.pop().unwrap_or(Open { node: 0, closing: 0 });
        }
    }
}
