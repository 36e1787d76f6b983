//! Keeping a tape's nodes, so that a second reader of the same text needn't scan it.

use super::{Node, Scanned, Tape};
use crate::json::Mode;
use crate::json::scan::utf8;
use std::ops::Range;

/// The nodes of a text, without a borrow of that text.
pub(crate) struct Outline {
    /// Only compared, to recognize the text.
    address: Range<*const u8>,
    nodes: Vec<Node>,
}

impl Outline {
    pub(crate) fn new(tape: &Tape<'_>) -> Self {
        Self { address: tape.text.as_bytes().as_ptr_range(), nodes: tape.nodes.clone() }
    }

    /// Returns `None` if the outline is of another text, such as a repaired copy. `bytes` must be
    /// older than the outline, or they could have taken the place of such a copy.
    pub(crate) fn into_tape(self, bytes: &[u8], mode: Mode) -> Option<Tape<'_>> {
        if bytes.as_ptr_range() != self.address {
            return None;
        }
        Some(Scanned { text: utf8(bytes).ok()?, nodes: self.nodes }.into_tape(mode, None))
    }
}
