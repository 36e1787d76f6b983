//! Aliases and merge keys. Both copy the value of an anchor, within limits.

use super::{Anchored, Reader};
use crate::load::builder::Builder;
use crate::load::document::{NONE, Raw, Tag, Text};
use crate::load::findings::{Fault, too_deep};
use crate::load::{MAX_BYTES, MAX_COPIED, MAX_DEPTH};
use counterpart_diagnostic::{Diagnostic, codes};
use std::collections::HashSet;
use std::ops::Range;

impl Reader<'_> {
    /// The text of a scalar anchor, for an alias that is used as a name.
    pub(super) fn anchored_text(&self, anchor: usize) -> Option<Text> {
        match *self.anchors.get(&anchor)? {
            Anchored::Name(text) => Some(text),
            Anchored::Node(node) => own_text(self.builder.raw(node)?),
        }
    }

    /// Counts the text that an alias repeats. Copies share it here, but not in later stages.
    pub(super) fn count_bytes(&mut self, bytes: usize, cause: &Range<usize>) -> Result<(), Fault> {
        self.builder.repeated_bytes += bytes as u64;
        if self.builder.repeated_bytes + self.text.len() as u64 <= MAX_BYTES {
            return Ok(());
        }
        Err(self.too_much(&format!("{} MiB", MAX_BYTES >> 20), cause))
    }

    fn too_much(&self, limit: &str, cause: &Range<usize>) -> Fault {
        let message = format!("aliases and merge keys expand to more than {limit}");
        Diagnostic::error(codes::load::ALIAS_EXPANSION, message)
            .at(self.findings.span(cause.start, cause.end), "limit exceeded here")
            .help("use `$ref` for values that are needed in many places")
            .into()
    }

    pub(super) fn unknown_alias(&mut self, name: &str, range: Range<usize>) {
        self.findings.push(
            Diagnostic::error(codes::load::YAML_ALIAS, format!("undefined alias `*{name}`"))
                .at(self.findings.span(range.start, range.end), "no earlier anchor has this name")
                .help(format!("quote this text, or add `&{name}` to a value earlier in the file")),
        );
    }

    /// Replaces an alias with a copy of its value.
    pub(super) fn alias(&mut self, anchor: usize, range: Range<usize>) -> Result<u32, Fault> {
        let node = match self.anchors.get(&anchor) {
            Some(Anchored::Node(node)) => *node,
            Some(Anchored::Name(text)) => {
                let text = *text;
                self.count_bytes(text.len(), &range)?;
                return Ok(self.builder.string(range.start, range.end, text));
            }
            None => return Ok(self.builder.word(Tag::Null, range.start, range.end)),
        };
        if self.builder.is_open(node) {
            self.findings.push(
                Diagnostic::error(
                    codes::load::YAML_ALIAS,
                    "the alias refers to a value that contains it",
                )
                .at(self.findings.span(range.start, range.end), "infinite recursion")
                .help("describe recursive schemas with `$ref`"),
            );
            return Ok(self.builder.word(Tag::Null, range.start, range.end));
        }
        self.copy(node, &range, Some(range.clone()))
    }

    /// Copies a value without recursion. The copy gets the position `place`; values inside keep
    /// their own positions.
    fn copy(
        &mut self,
        from: u32,
        cause: &Range<usize>,
        place: Option<Range<usize>>,
    ) -> Result<u32, Fault> {
        let copy = self.builder.len();
        let mut pending = Vec::new();
        self.copy_one(from, cause, place, &mut pending)?;
        while let Some((next, end)) = pending.last_mut() {
            let node = *next;
            let end = *end;
            let Some(raw) = self.builder.raw(node) else {
                pending.pop();
                self.builder.close(end);
                continue;
            };
            *next = raw.next;
            self.builder.reuse_name(raw);
            self.copy_one(node, cause, None, &mut pending)?;
        }
        Ok(copy)
    }

    fn copy_one(
        &mut self,
        node: u32,
        cause: &Range<usize>,
        place: Option<Range<usize>>,
        pending: &mut Vec<(u32, usize)>,
    ) -> Result<(), Fault> {
        let Some(raw) = self.builder.raw(node) else { return Ok(()) };
        self.copied += 1;
        if self.copied > MAX_COPIED {
            return Err(self.too_much(&format!("{MAX_COPIED} values"), cause));
        }
        let container = matches!(raw.tag, Tag::Array | Tag::Object);
        // The alias itself, which has a `place`, keeps its own name.
        let name = if place.is_some() { 0 } else { self.builder.key(node).len() };
        self.count_bytes(name + own_text(raw).map_or(0, Text::len), cause)?;

        let place = place.unwrap_or(raw.start as usize..raw.end as usize);
        if container && self.builder.depth() >= MAX_DEPTH {
            return Err(too_deep(self.findings.span(cause.start, cause.end)));
        }
        self.builder.repeat(raw, place.start, place.end);
        if container {
            pending.push((raw.first, place.end));
        }
        Ok(())
    }

    /// Replaces the `<<` entries of the open object with the entries that they name. Existing
    /// entries take precedence.
    pub(super) fn merge(&mut self, mapping: u32, merges: &[u32]) -> Result<(), Fault> {
        let own: Vec<u32> = self.builder.children(mapping);
        let own: Vec<u32> = own.into_iter().filter(|child| !merges.contains(child)).collect();
        let mut names: HashSet<String> =
            own.iter().map(|child| self.builder.key(*child).to_owned()).collect();
        self.builder.keep(&own);
        for merge in merges {
            let Some(raw) = self.builder.raw(*merge) else { continue };
            let sources = match raw.tag {
                Tag::Object => vec![*merge],
                Tag::Array => self.builder.children(*merge),
                _ => vec![NONE],
            };
            let cause = raw.start as usize..raw.end as usize;
            for source in sources {
                if self.builder.raw(source).is_none_or(|raw| raw.tag != Tag::Object) {
                    self.not_mergeable(&cause);
                    continue;
                }
                for member in self.builder.children(source) {
                    if !names.insert(self.builder.key(member).to_owned()) {
                        continue;
                    }
                    if let Some(raw) = self.builder.raw(member) {
                        self.builder.reuse_name(raw);
                        self.copy(member, &cause, None)?;
                    }
                }
            }
        }
        Ok(())
    }

    fn not_mergeable(&mut self, cause: &Range<usize>) {
        self.findings.push(
            Diagnostic::error(codes::load::MERGE_KEY, "`<<` expects an object")
                .at(
                    self.findings.span(cause.start, cause.end),
                    "expected an object, or an array of objects",
                )
                .help("use `<<: *anchor`, or quote `<<` if it's meant as a literal key"),
        );
    }
}

/// Returns the text of a string or a number.
fn own_text(raw: Raw) -> Option<Text> {
    let has_none = matches!(raw.tag, Tag::Array | Tag::Object | Tag::Null | Tag::True | Tag::False);
    (!has_none).then(|| Builder::scalar_text(raw))
}
