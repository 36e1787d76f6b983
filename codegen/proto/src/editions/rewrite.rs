//! An edited text, whose positions can be traced to the original.

use std::ops::Range;

/// A text after some replacements. The default has no text, and leaves positions as they are.
#[derive(Debug, Clone, Default)]
pub(crate) struct Rewrite {
    pub(crate) text: String,
    /// The start and the end of each replacement, as offsets in `text` and in the original.
    anchors: Vec<(usize, usize)>,
}

impl Rewrite {
    /// Replaces ranges of `original`, which must not overlap.
    pub(super) fn new(original: &str, mut edits: Vec<(Range<usize>, String)>) -> Self {
        edits.sort_by_key(|(range, _)| range.start);
        let mut text = String::new();
        let mut anchors = Vec::new();
        let mut copied = 0;
        for (range, replacement) in edits {
            text.extend(original.get(copied..range.start));
            anchors.push((text.len(), range.start));
            text.push_str(&replacement);
            anchors.push((text.len(), range.end));
            copied = range.end;
        }
        text.extend(original.get(copied..));
        Self { text, anchors }
    }

    /// The offset in the original for one in `text`. An offset inside a replacement stays inside
    /// the range that was replaced.
    pub(crate) fn original_offset(&self, offset: usize) -> usize {
        let passed = self.anchors.partition_point(|(new, _)| *new <= offset);
        let (before, after) = self.anchors.split_at(passed);
        let moved = before.last().map_or(offset, |(new, old)| old + (offset - new));
        after.first().map_or(moved, |(_, old)| moved.min(*old))
    }
}
