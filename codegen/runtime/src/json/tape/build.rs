//! Writing the nodes of a tape, and finding syntax errors on the way.
//!
//! Each function takes a position in the text, and returns the position after what it has read.
//! After an error, that position is beyond the text, where every further step fails. Only the first
//! error is kept, so no step has to check the result of the previous one.
//!
//! The usual spellings are tested first: no white space before a colon or comma, and at most one
//! space after it.
#![expect(clippy::inline_always, reason = "only arrays and objects are worth a call")]
#![expect(clippy::cast_possible_truncation, reason = "texts and tapes are shorter than 2^31")]

use super::{FLAG, Node};
use crate::json::SyntaxError;
use crate::json::error_text::json as error_text;
use crate::json::scan::{plain_end, scalar_end, significant, skip_escapes, window};

/// The maximum depth of arrays and objects.
const MAX_DEPTH: u32 = 128;
const BEYOND_TEXT: usize = FLAG as usize;

/// The nodes of a text that is shorter than 2^31 bytes.
pub(super) fn nodes(bytes: &[u8]) -> Result<Vec<Node>, SyntaxError> {
    // Compact JSON with short names has a node for every seven bytes, so the vector rarely grows.
    let nodes = Vec::with_capacity(bytes.len() / 6 + 4);
    let mut scan = Scan { nodes, depth: 0, error: None };
    let mut at = scan.value(bytes, 0);
    significant(bytes, &mut at);
    if at != bytes.len() {
        scan.fail(at, error_text::TRAILING);
    }
    scan.error.map_or(Ok(scan.nodes), Err)
}

/// The text and the position are passed as arguments, which keeps them in registers.
struct Scan {
    nodes: Vec<Node>,
    depth: u32,
    error: Option<SyntaxError>,
}

impl Scan {
    #[cold]
    #[inline(never)]
    fn fail(&mut self, at: usize, message: &'static str) -> usize {
        self.error.get_or_insert(SyntaxError { at, message });
        BEYOND_TEXT
    }

    #[inline(always)]
    fn value(&mut self, bytes: &[u8], mut at: usize) -> usize {
        if bytes.get(at) == Some(&b'"') {
            return self.string(bytes, at, plain_end(bytes, at + 1));
        }
        match significant(bytes, &mut at) {
            b'"' => self.indented_string(bytes, at),
            b'{' => self.container::<b'}'>(bytes, at),
            b'[' => self.container::<b']'>(bytes, at),
            _ => {
                let Some(end) = scalar_end(bytes, at) else {
                    return self.fail(at, error_text::VALUE);
                };
                self.nodes.push(Node { at: at as u32, end: end as u32 });
                end
            }
        }
    }

    /// Reads the array or object that ends with the bracket `CLOSING`.
    #[inline(never)]
    fn container<const CLOSING: u8>(&mut self, bytes: &[u8], mut at: usize) -> usize {
        if self.depth >= MAX_DEPTH {
            return self.fail(at, error_text::TOO_DEEP);
        }
        self.depth += 1;
        let node = self.nodes.len();
        self.nodes.push(Node { at: at as u32 | FLAG, end: 0 });
        at += 1;
        if significant(bytes, &mut at) != CLOSING {
            loop {
                if CLOSING == b'}' {
                    at = self.key(bytes, at);
                }
                at = self.value(bytes, at);
                if let Some(&[b',', next]) = window(bytes, at) {
                    at += 1 + usize::from(next == b' ');
                    continue;
                }
                match significant(bytes, &mut at) {
                    byte if byte == CLOSING => break,
                    b',' => at += 1,
                    _ => return self.fail(at, error_text::COMMA),
                }
            }
        }
        let end = self.nodes.len() as u32;
        if let Some(node) = self.nodes.get_mut(node) {
            node.end = end;
        }
        self.depth -= 1;
        at + 1
    }

    /// Reads a name and its colon.
    #[inline(always)]
    fn key(&mut self, bytes: &[u8], mut at: usize) -> usize {
        if bytes.get(at) != Some(&b'"') && significant(bytes, &mut at) != b'"' {
            return self.fail(at, error_text::PROPERTY_NAME);
        }
        let end = plain_end(bytes, at + 1);
        if let Some(&[b'"', b':', next]) = window(bytes, end) {
            self.nodes.push(Node { at: at as u32, end: end as u32 });
            return end + 2 + usize::from(next == b' ');
        }
        std::hint::cold_path();
        at = self.string(bytes, at, end);
        if significant(bytes, &mut at) == b':' { at + 1 } else { self.fail(at, error_text::COLON) }
    }

    /// Reads a string whose plain bytes reach to `end`.
    #[inline(always)]
    fn string(&mut self, bytes: &[u8], at: usize, end: usize) -> usize {
        if bytes.get(end) != Some(&b'"') {
            return self.escaped_string(bytes, at, end);
        }
        self.nodes.push(Node { at: at as u32, end: end as u32 });
        end + 1
    }

    #[inline(never)]
    fn indented_string(&mut self, bytes: &[u8], at: usize) -> usize {
        self.string(bytes, at, plain_end(bytes, at + 1))
    }

    #[cold]
    #[inline(never)]
    fn escaped_string(&mut self, bytes: &[u8], at: usize, escape: usize) -> usize {
        match skip_escapes(bytes, escape) {
            Ok(end) => {
                self.nodes.push(Node { at: at as u32, end: end as u32 | FLAG });
                end + 1
            }
            Err((at, message)) => self.fail(at, message),
        }
    }
}
