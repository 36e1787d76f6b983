//! Documents and positions in them.

use std::sync::{Arc, OnceLock};

/// Identifies a document in [`Sources`].
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SourceId(u32);

/// A range of bytes in a document.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Span {
    pub source: SourceId,
    pub start: u32,
    /// The exclusive end offset.
    pub end: u32,
}

impl Span {
    #[must_use]
    pub const fn new(source: SourceId, start: u32, end: u32) -> Self {
        Self { source, start, end }
    }

    /// Creates an empty span at a byte offset.
    #[must_use]
    pub fn at(source: SourceId, byte: usize) -> Self {
        let byte = u32::try_from(byte).unwrap_or(u32::MAX);
        Self::new(source, byte, byte)
    }
}

/// Characters are counted in blocks of this number of bytes.
const BLOCK: usize = 1024;

/// The name and text of a document.
#[derive(Debug)]
pub struct Source {
    name: String,
    text: Arc<str>,
    index: OnceLock<Index>,
    /// See [`Sources::name_part`].
    parts: Vec<(Span, String)>,
}

/// Finds lines and columns quickly, even in a document with a single long line. Created at the
/// first use.
#[derive(Debug)]
struct Index {
    /// The start of each line.
    lines: Vec<usize>,
    /// The number of characters before each block.
    characters: Vec<usize>,
}

/// A line and column, both starting at one. Columns count characters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Position {
    pub line: usize,
    pub column: usize,
}

impl Source {
    /// Returns the name shown in diagnostics, usually a path relative to the working directory.
    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns a shared handle to the text, without copying it.
    pub fn shared_text(&self) -> Arc<str> {
        Arc::clone(&self.text)
    }

    /// Returns the position of a byte offset, clamped to the end of the text.
    pub fn position(&self, byte: u32) -> Position {
        let byte = (byte as usize).min(self.text.len());
        let lines = &self.index().lines;
        let line = lines.partition_point(|start| *start <= byte).max(1);
        let start = self.line_start(line);
        Position { line, column: self.characters_before(byte) - self.characters_before(start) + 1 }
    }

    /// Returns a line without its line break. Line numbers start at 1.
    pub fn line(&self, line: usize) -> &str {
        let start = self.line_start(line);
        let end = self.index().lines.get(line).copied().unwrap_or(self.text.len());
        let text = self.text.get(start..end).unwrap_or_default();
        let text = text.strip_suffix('\n').unwrap_or(text);
        text.strip_suffix('\r').unwrap_or(text)
    }

    /// The name of the part that contains a byte.
    pub(crate) fn part_at(&self, byte: u32) -> Option<&str> {
        let part = self.parts.iter().find(|(span, _)| (span.start..span.end).contains(&byte));
        part.map(|(_, name)| name.as_str())
    }

    pub(crate) fn line_start(&self, line: usize) -> usize {
        let lines = &self.index().lines;
        lines.get(line.saturating_sub(1)).copied().unwrap_or(self.text.len())
    }

    fn characters_before(&self, byte: usize) -> usize {
        let block = byte / BLOCK;
        let counted = self.index().characters.get(block).copied().unwrap_or_default();
        let rest = self.text.as_bytes().get(block * BLOCK..byte).unwrap_or_default();
        counted + characters(rest)
    }

    fn index(&self) -> &Index {
        self.index.get_or_init(|| {
            let breaks = self.text.bytes().enumerate().filter(|(_, byte)| *byte == b'\n');
            let lines = std::iter::once(0).chain(breaks.map(|(at, _)| at + 1)).collect();
            let mut characters_so_far = 0;
            let characters = self.text.as_bytes().chunks(BLOCK).map(|block| {
                let before = characters_so_far;
                characters_so_far += characters(block);
                before
            });
            let mut characters: Vec<usize> = characters.collect();
            characters.push(characters_so_far);
            Index { lines, characters }
        })
    }
}

/// The number of characters that begin in this part of a UTF-8 text.
fn characters(bytes: &[u8]) -> usize {
    bytes.iter().filter(|byte| **byte & 0xC0 != 0x80).count()
}

/// All documents loaded during a run.
#[derive(Debug, Default)]
pub struct Sources {
    all: Vec<Source>,
}

impl Sources {
    /// Adds a document. Several documents can have the same name.
    ///
    /// # Panics
    ///
    /// Panics if there are more than four billion documents.
    pub fn add(&mut self, name: impl Into<String>, text: impl Into<Arc<str>>) -> SourceId {
        let id = u32::try_from(self.all.len()).expect("fewer than four billion documents");
        self.all.push(Source {
            name: name.into(),
            text: text.into(),
            index: OnceLock::new(),
            parts: Vec::new(),
        });
        SourceId(id)
    }

    /// Names a span, so that diagnostics inside it show the name. This helps in minified files,
    /// where line numbers and excerpts don't identify the location.
    pub fn name_part(&mut self, span: Span, name: String) {
        if let Some(source) = self.all.get_mut(span.source.0 as usize) {
            source.parts.push((span, name));
        }
    }

    /// Returns a document.
    ///
    /// # Panics
    ///
    /// Panics if the id belongs to another `Sources`.
    pub fn get(&self, id: SourceId) -> &Source {
        self.all.get(id.0 as usize).expect("ids are made by `add` alone")
    }

    /// All sources, in the order in which they were added.
    pub fn all(&self) -> &[Source] {
        &self.all
    }
}
