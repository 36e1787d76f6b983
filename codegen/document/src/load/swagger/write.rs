//! Copies the documents with their replacements, and then corrects the references.

use super::plan::Plan;
use super::value::{Object, Value};
use super::{Converted, Targets, too_large};
use crate::load::builder::Builder;
use crate::load::document::{NONE, Tag, Text};
use crate::load::findings::{Fault, too_deep};
use crate::load::{
    Document, Identity, Kind, MAX_BYTES, MAX_DEPTH, MAX_NODES, Node, NodeId, Workspace,
};
use counterpart_diagnostic::{SourceId, Span};
use std::collections::HashMap;
use std::path::Path;
use std::sync::Arc;

pub(super) fn documents<'w>(workspace: &'w Workspace, plan: &Plan<'w>) -> Result<Converted, Fault> {
    let mut ledger = Ledger::default();
    let mut documents: HashMap<SourceId, Document> = HashMap::new();
    for document in workspace.documents() {
        let source = document.source();
        let root = document.root();
        let builder = Builder::new(source, Arc::clone(&document.text));
        let mut writer = Writer { plan, ledger: &mut ledger, source, builder };
        writer.value(&Value::Original(root), root.span())?;
        documents.extend(writer.builder.finish().map(|copy| (source, copy)));
    }
    for link in std::mem::take(&mut ledger.links) {
        // A reference to a value that the conversion drops keeps its text, and lowering reports it.
        let Some(target) = ledger.places.get(&link.target.identity()).copied() else { continue };
        let Some(pointer) =
            documents.get(&target.source).map(|copy| copy.node(target.node).pointer())
        else {
            continue;
        };
        let mut file = "";
        if target.source != link.text.source {
            let name = || workspace.path(target.source).and_then(Path::file_name)?.to_str();
            file =
                Some(link.file).filter(|written| !written.is_empty()).or_else(name).unwrap_or(".");
            ledger.targets.insert(link.text, Ok(target));
        }
        let text = format!("{file}#{}", pointer.replace('%', "%25"));
        ledger.spend_bytes(&text, link.target.place())?;
        if let Some(copy) = documents.get_mut(&link.text.source) {
            replace_text(copy, link.text.node, &text);
        }
    }
    Ok(Converted { documents, targets: ledger.targets })
}

/// The state that outlasts a single document.
#[derive(Default)]
struct Ledger<'w> {
    /// The first copy of each object of the original.
    places: HashMap<Identity, Identity>,
    links: Vec<Link<'w>>,
    targets: Targets,
    nodes: usize,
    bytes: u64,
}

/// A reference whose text is only known when all documents are written.
struct Link<'w> {
    text: Identity,
    /// The part before `#` in the original.
    file: &'w str,
    target: Node<'w>,
}

impl Ledger<'_> {
    fn spend_bytes(&mut self, text: &str, place: Span) -> Result<(), Fault> {
        self.bytes += text.len() as u64;
        if self.bytes > 2 * MAX_BYTES { Err(too_large(place)) } else { Ok(()) }
    }
}

struct Writer<'p, 'w> {
    plan: &'p Plan<'w>,
    ledger: &'p mut Ledger<'w>,
    source: SourceId,
    builder: Builder,
}

impl<'w> Writer<'_, 'w> {
    /// `span` is used unless the value has a position of its own in this file.
    fn value(&mut self, value: &Value<'w>, span: Span) -> Result<(), Fault> {
        self.ledger.nodes += 1;
        if self.ledger.nodes > MAX_NODES {
            return Err(too_large(span));
        }
        match value {
            Value::Original(node) => self.original(*node, span),
            Value::Bool(true) => self.literal(Tag::True, "", collapsed(span)),
            Value::Bool(false) => self.literal(Tag::False, "", collapsed(span)),
            Value::Text(text) => self.literal(Tag::StringOwned, text, span),
            Value::Reference(target) => {
                let text = self.next_identity();
                self.ledger.links.push(Link { text, file: "", target: *target });
                self.literal(Tag::StringOwned, &format!("#{}", target.pointer()), span)
            }
            Value::Array(items) => self.array(items, span),
            Value::Object(object) => self.object(object, span),
        }
    }

    fn original(&mut self, node: Node<'w>, otherwise: Span) -> Result<(), Fault> {
        let plan = self.plan;
        let (span, literal_span) = if node.source() == self.source {
            (node.span(), node.span())
        } else {
            (otherwise, collapsed(otherwise))
        };
        match node.kind() {
            Kind::Null => self.literal(Tag::Null, "", literal_span),
            Kind::Bool(value) => {
                self.literal(if value { Tag::True } else { Tag::False }, "", literal_span)
            }
            Kind::Number(text) => self.literal(Tag::NumberOwned, text, literal_span),
            Kind::String(text) => {
                self.note_reference(node, text);
                self.literal(Tag::StringOwned, text, span)
            }
            Kind::Array => self.array(&node.items().map(Value::Original).collect::<Vec<_>>(), span),
            Kind::Object => {
                let place = self.next_identity();
                self.ledger.places.entry(node.identity()).or_insert(place);
                match plan.replacements.get(&node.identity()) {
                    Some(replacement) => self.object(replacement, span),
                    None => self.object(&Object::copy_of(node), span),
                }
            }
        }
    }

    fn note_reference(&mut self, node: Node<'w>, written: &'w str) {
        let plan = self.plan;
        let text = self.next_identity();
        match plan.references.target(node) {
            Some(Ok(target)) => {
                let file = written.split('#').next().unwrap_or_default();
                self.ledger.links.push(Link { text, file, target: *target });
            }
            Some(Err(missing)) => {
                self.ledger.targets.insert(text, Err(missing.clone()));
            }
            None => {}
        }
    }

    fn array(&mut self, items: &[Value<'w>], span: Span) -> Result<(), Fault> {
        self.open(Tag::Array, span)?;
        for item in items {
            self.value(item, span)?;
        }
        self.builder.close(span.end as usize);
        Ok(())
    }

    fn object(&mut self, object: &Object<'w>, span: Span) -> Result<(), Fault> {
        self.open(Tag::Object, span)?;
        for entry in &object.entries {
            let origin = (entry.origin.source() == self.source).then_some(entry.origin);
            let place = origin.map_or(span, Node::place);
            let name = self.store(entry.name, place)?;
            self.builder.name(place.start as usize, place.end as usize, name);
            self.value(&entry.value, origin.map_or(span, Node::span))?;
        }
        self.builder.close(span.end as usize);
        Ok(())
    }

    /// The limit of the depth also ends the recursion if a replacement contains itself.
    fn open(&mut self, tag: Tag, span: Span) -> Result<(), Fault> {
        if self.builder.depth() >= MAX_DEPTH {
            return Err(too_deep(span));
        }
        self.builder.open(tag, span.start as usize);
        Ok(())
    }

    fn literal(&mut self, tag: Tag, content: &str, span: Span) -> Result<(), Fault> {
        let start = span.start as usize;
        let end = span.end as usize;
        let text = self.store(content, span)?;
        match tag {
            Tag::StringOwned => self.builder.string(start, end, text),
            Tag::NumberOwned => self.builder.number(start, end, text),
            _ => self.builder.word(tag, start, end),
        };
        Ok(())
    }

    fn store(&mut self, text: &str, place: Span) -> Result<Text, Fault> {
        self.ledger.spend_bytes(text, place)?;
        Ok(self.builder.owned_text(text))
    }

    fn next_identity(&self) -> Identity {
        Identity { source: self.source, node: NodeId(self.builder.len()) }
    }
}

/// [`Node::scalar_text`] reads numbers and words from their position, unless it is empty.
fn collapsed(span: Span) -> Span {
    Span { end: span.start, ..span }
}

fn replace_text(document: &mut Document, string: NodeId, text: &str) {
    let length = |owned: &str| u32::try_from(owned.len()).unwrap_or(NONE);
    let start = length(&document.owned);
    document.owned.push_str(text);
    if let Some(raw) = document.nodes.get_mut(string.0 as usize) {
        (raw.first, raw.count) = (start, length(&document.owned));
    }
}
