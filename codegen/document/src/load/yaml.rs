//! Reads YAML 1.2 with the core schema.
//!
//! `granit-parser` reports events. This module handles names, aliases, merge keys and the types of
//! unquoted scalars.

use super::MAX_DEPTH;
use super::builder::Builder;
use super::document::{Tag, Text};
use super::findings::{Fault, Findings, too_deep, too_many};
use counterpart_diagnostic::{Diagnostic, codes};
use granit_parser::{Event, Parser, ScalarStyle, ScanError, StructureStyle};
use std::collections::HashMap;
use std::ops::Range;

mod advice;
mod alias;
mod core;
mod extension;
mod scalar;

/// Reads the document in a part of a text. Positions are those in the whole text.
pub(super) fn read(
    text: &str,
    part: Range<usize>,
    builder: &mut Builder,
    findings: &mut Findings,
) -> Result<(), Fault> {
    let options = granit_parser::options! {
        emit_unresolved_aliases: true,
        emit_comments: false,
        flow_nesting_limit: MAX_DEPTH,
        block_nesting_limit: MAX_DEPTH,
    };
    let mut reader = Reader {
        text,
        offset: part.start,
        builder,
        findings,
        open: Vec::new(),
        anchors: HashMap::new(),
        skip: Skip::default(),
        copied: 0,
        documents: 0,
        has_anchor: false,
    };
    let mut document_start = 0..0;
    for next in Parser::new_from_str_with_options(text.get(part).unwrap_or_default(), options) {
        let (event, span) = next.map_err(|error| reader.syntax(&error))?;
        let range = span.byte_range().unwrap_or_default();
        let range = range.start + reader.offset..range.end + reader.offset;
        if matches!(event, Event::DocumentStart { .. }) {
            document_start = range.clone();
        } else if event.is_node() && reader.open.is_empty() {
            // A marker `---` that nothing follows begins no document that counts.
            if matches!(event, Event::Scalar { .. }) && range.is_empty() {
                continue;
            }
            reader.documents += 1;
        }
        if reader.documents > 1 {
            reader.several_documents(document_start);
            break;
        }
        reader.event(event, range)?;
    }
    if reader.documents == 0 {
        return Err(Diagnostic::error(codes::load::EMPTY, "the document is empty")
            .at(reader.findings.span(0, 0), "expected a document")
            .help("start the file with `openapi: 3.1.0`")
            .into());
    }
    Ok(())
}

/// The value of an anchor.
#[derive(Clone, Copy)]
enum Anchored {
    Node(u32),
    /// The name of an object entry.
    Name(Text),
}

/// The next expected part of the open array or object.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Expect {
    Item,
    Name,
    Value,
    /// The value of a merge key `<<`.
    Merged,
}

struct Open {
    node: u32,
    style: StructureStyle,
    expect: Expect,
    has_anchor: bool,
    /// The values of merge keys. They stay children of the object until it is closed.
    merges: Vec<u32>,
}

/// Nodes to skip after an error.
#[derive(Default)]
struct Skip {
    nodes: usize,
    depth: usize,
}

struct Reader<'a> {
    text: &'a str,
    /// The start of the part of `text` that the parser sees.
    offset: usize,
    builder: &'a mut Builder,
    findings: &'a mut Findings,
    open: Vec<Open>,
    anchors: HashMap<usize, Anchored>,
    skip: Skip,
    /// The number of nodes that were added by aliases and merge keys.
    copied: usize,
    documents: usize,
    /// Set if the node of the current event has an anchor.
    has_anchor: bool,
}

struct Scalar<'a> {
    value: &'a str,
    style: ScalarStyle,
    range: Range<usize>,
}

impl Reader<'_> {
    fn event(&mut self, event: Event<'_>, range: Range<usize>) -> Result<(), Fault> {
        if self.skip.nodes > 0 {
            self.pass_over(&event);
            return Ok(());
        }
        self.has_anchor = match &event {
            Event::Scalar { anchor_id, .. }
            | Event::SequenceStart { anchor_id, .. }
            | Event::MappingStart { anchor_id, .. } => *anchor_id != 0,
            _ => false,
        };
        if self.open.last().is_some_and(|open| open.expect == Expect::Name) {
            return self.at_name(event, range);
        }
        self.at_value(event, range)
    }

    /// Skips an event, and counts the skipped nodes.
    fn pass_over(&mut self, event: &Event<'_>) {
        match event {
            Event::SequenceStart { .. } | Event::MappingStart { .. } => self.skip.depth += 1,
            Event::SequenceEnd { .. } | Event::MappingEnd { .. } => {
                self.skip.depth = self.skip.depth.saturating_sub(1);
                self.skip.nodes -= usize::from(self.skip.depth == 0);
            }
            _ => self.skip.nodes -= usize::from(self.skip.depth == 0 && event.is_node()),
        }
    }

    /// Handles an event where the name of an object entry is expected.
    fn at_name(&mut self, event: Event<'_>, range: Range<usize>) -> Result<(), Fault> {
        match event {
            Event::MappingEnd { .. } => return self.close(range.end),
            Event::Scalar { value, style, anchor_id, .. } => {
                let scalar = Scalar { value: &value, style, range };
                let merge = style.is_plain() && value == "<<";
                let text = self.text_of(&scalar);
                self.builder.name(scalar.range.start, scalar.range.end, text);
                self.anchor(anchor_id, Anchored::Name(text));
                self.expect(if merge { Expect::Merged } else { Expect::Value });
            }
            Event::Alias { anchor_id, .. } => match self.anchored_text(anchor_id) {
                Some(text) => {
                    self.count_bytes(text.len(), &range)?;
                    self.builder.name(range.start, range.end, text);
                    self.expect(Expect::Value);
                }
                None => self.complex_name(range, 1),
            },
            Event::UnresolvedAlias { name, .. } => {
                self.unknown_alias(&name, range);
                self.skip.nodes = 1;
            }
            Event::SequenceStart { .. } | Event::MappingStart { .. } => {
                self.skip.depth = 1;
                self.complex_name(range, 2);
            }
            _ => {}
        }
        Ok(())
    }

    fn expect(&mut self, expect: Expect) {
        if let Some(open) = self.open.last_mut() {
            open.expect = expect;
        }
    }

    /// Reports a name that is an array or object, and skips the entry.
    fn complex_name(&mut self, range: Range<usize>, nodes: usize) {
        self.skip.nodes = nodes;
        let end = range.end.max(range.start + 1);
        self.report_unsupported(
            Diagnostic::error(codes::load::YAML_NAME, "object key is not a string")
                .at(
                    self.findings.span(range.start, end),
                    "expected a string, found an array or object",
                )
                .help("quote the key"),
        );
    }

    /// Handles an event where a value is expected.
    fn at_value(&mut self, event: Event<'_>, range: Range<usize>) -> Result<(), Fault> {
        if self.builder.is_full() {
            return Err(too_many(self.findings.span(range.start, range.end)));
        }
        match event {
            Event::SequenceEnd { .. } => return self.close(range.end),
            Event::Scalar { value, style, anchor_id, tag, .. } => {
                let scalar = Scalar { value: &value, style, range };
                let node = self.scalar(&scalar, tag.as_deref());
                self.value_is(node);
                self.anchor(anchor_id, Anchored::Node(node));
            }
            Event::Alias { anchor_id, .. } => {
                let node = self.alias(anchor_id, range)?;
                self.value_is(node);
            }
            Event::UnresolvedAlias { name, .. } => {
                self.unknown_alias(&name, range.clone());
                let node = self.builder.word(Tag::Null, range.start, range.end);
                self.value_is(node);
            }
            Event::SequenceStart { style, anchor_id, tag, .. } => {
                self.check_collection_tag(tag.as_deref(), "seq", &range);
                self.start(Tag::Array, style, anchor_id, &range)?;
            }
            Event::MappingStart { style, anchor_id, tag, .. } => {
                self.check_collection_tag(tag.as_deref(), "map", &range);
                self.start(Tag::Object, style, anchor_id, &range)?;
            }
            _ => {}
        }
        Ok(())
    }

    /// Expects a name next, if the value was added to an object.
    fn value_is(&mut self, node: u32) {
        if let Some(open) = self.open.last_mut()
            && open.expect != Expect::Item
        {
            if open.expect == Expect::Merged {
                open.merges.push(node);
            }
            open.expect = Expect::Name;
        }
    }

    fn start(
        &mut self,
        tag: Tag,
        style: StructureStyle,
        anchor: usize,
        range: &Range<usize>,
    ) -> Result<(), Fault> {
        if self.builder.depth() >= MAX_DEPTH {
            return Err(too_deep(self.findings.span(range.start, range.start + 1)));
        }
        let node = self.builder.open(tag, range.start);
        self.value_is(node);
        self.anchor(anchor, Anchored::Node(node));
        self.open.push(Open {
            node,
            style,
            expect: if tag == Tag::Object { Expect::Name } else { Expect::Item },
            has_anchor: anchor != 0,
            merges: Vec::new(),
        });
        Ok(())
    }

    /// Closes an array or object. A block ends with its last child.
    fn close(&mut self, end: usize) -> Result<(), Fault> {
        let Some(open) = self.open.pop() else { return Ok(()) };
        let last = self.builder.last_end();
        if !open.merges.is_empty() {
            self.merge(open.node, &open.merges)?;
        }
        let end = if open.style == StructureStyle::Flow { end } else { last.unwrap_or(end) };
        self.builder.close(end);
        Ok(())
    }

    fn anchor(&mut self, anchor: usize, anchored: Anchored) {
        if anchor != 0 {
            self.anchors.insert(anchor, anchored);
        }
    }

    fn syntax(&self, error: &ScanError) -> Fault {
        let start = error
            .marker()
            .byte_offset()
            .map_or(self.text.len(), |at| at + self.offset)
            .min(self.text.len());
        let width = self.text.get(start..).and_then(|rest| rest.chars().next());
        let end = start + width.filter(|found| *found != '\n').map_or(0, char::len_utf8);
        advice::syntax(error.kind(), self.findings.span(start, end))
    }

    fn several_documents(&mut self, range: Range<usize>) {
        self.findings.push(
            Diagnostic::error(
                codes::load::SEVERAL_DOCUMENTS,
                "the file contains more than one YAML document",
            )
            .at(self.findings.span(range.start, range.end), "the second document starts here")
            .help("move each document to its own file"),
        );
    }
}
