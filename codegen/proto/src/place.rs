//! Positions and comments of descriptors.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};

use counterpart_diagnostic::{SourceId, Sources, Span};
use counterpart_model::{Docs, Origin};
use prost_reflect::FileDescriptor;
use prost_types::FileDescriptorProto;
use prost_types::source_code_info::Location;

use crate::documents::Files;
use crate::editions::Rewrite;

/// All files that were read.
#[derive(Debug, Default)]
pub(crate) struct Places {
    documents: BTreeMap<String, Document>,
}

#[derive(Debug)]
struct Document {
    source: SourceId,
    text: String,
    /// The starts of the lines that the compiler has read.
    lines: Vec<usize>,
    /// What the compiler has read in place of `text`, for a file with an edition.
    rewrite: Option<Rewrite>,
}

impl Places {
    /// Adds the files to `sources`.
    pub(crate) fn new(files: &Files, sources: &mut Sources) -> Self {
        let documents = files.iter().map(|(name, file)| {
            let text = file.text.text.clone();
            let source = sources.add(file.shown.clone(), text.as_str());
            let breaks = file.parser_input().match_indices('\n').map(|(at, _)| at + 1);
            let lines = std::iter::once(0).chain(breaks).collect();
            let rewrite = file.edition.as_ref().map(|edition| edition.proto2.clone());
            (name.clone(), Document { source, text, lines, rewrite })
        });
        Self { documents: documents.collect() }
    }

    /// Returns false for a file that's built into the compiler as a descriptor.
    pub(crate) fn has_file(&self, name: &str) -> bool {
        self.documents.contains_key(name)
    }

    /// The span of a range of bytes in a file.
    pub(crate) fn range(&self, document: &str, start: usize, len: usize) -> Option<Span> {
        let document = self.documents.get(document)?;
        let clamp = |at: usize| u32::try_from(at.min(document.text.len())).unwrap_or(u32::MAX);
        Some(Span::new(document.source, clamp(start), clamp(start.saturating_add(len))))
    }

    /// The span of a range of bytes that the compiler reports.
    pub(crate) fn compiled_range(&self, document: &str, start: usize, len: usize) -> Option<Span> {
        let rewrite = self.documents.get(document)?.rewrite.as_ref();
        let [start, end] = [start, start + len]
            .map(|at| rewrite.map_or(at, |rewrite| rewrite.original_offset(at)));
        self.range(document, start, end.saturating_sub(start))
    }

    pub(crate) fn of(&self, file: &FileDescriptor) -> FilePlaces<'_> {
        self.of_descriptor(file.file_descriptor_proto())
    }

    pub(crate) fn of_descriptor(&self, file: &FileDescriptorProto) -> FilePlaces<'_> {
        let info = file.source_code_info.clone().unwrap_or_default();
        let locations =
            info.location.into_iter().map(|location| (location.path.clone(), location)).collect();
        FilePlaces { places: self, document: file.name().to_owned(), locations }
    }
}

/// The positions and comments in one file.
pub(crate) struct FilePlaces<'a> {
    places: &'a Places,
    document: String,
    locations: HashMap<Vec<i32>, Location>,
}

impl FilePlaces<'_> {
    /// The position of a descriptor, or of the closest outer one whose position is known.
    pub(crate) fn span(&self, path: &[i32]) -> Span {
        let mut path = path;
        loop {
            if let Some(span) =
                self.locations.get(path).and_then(|location| self.located(&location.span))
            {
                return span;
            }
            match path.split_last() {
                Some((_, outer)) => path = outer,
                None => return self.whole(),
            }
        }
    }

    /// The position of `text` within a descriptor. If it does not occur there, the position of the
    /// descriptor.
    pub(crate) fn span_of(&self, path: &[i32], text: &str) -> Span {
        let span = self.span(path);
        let Some(document) = self.places.documents.get(&self.document) else { return span };
        let Some(inside) = document.text.get(span.start as usize..span.end as usize) else {
            return span;
        };
        inside
            .find(text)
            .and_then(|at| self.places.range(&self.document, span.start as usize + at, text.len()))
            .unwrap_or(span)
    }

    /// The position of the string with this value within a descriptor. Of a string that has escapes
    /// or several parts, only the beginning is found.
    pub(crate) fn span_of_string(&self, path: &[i32], value: &str) -> Span {
        let span = self.span(path);
        let document = self.places.documents.get(&self.document);
        let inside = document.and_then(|all| all.text.get(span.start as usize..span.end as usize));
        let inside = inside.unwrap_or_default();

        let candidates = inside.match_indices(['"', '\'']).map(|(at, quote)| {
            let rest = inside.get(at + 1..).unwrap_or_default();
            let same = rest.chars().zip(value.chars()).take_while(|(left, right)| left == right);
            let length: usize = same.map(|(letter, _)| letter.len_utf8()).sum();
            let is_closed = rest.get(length..).is_some_and(|after| after.starts_with(quote));
            (length, is_closed, Reverse(at + 1))
        });
        let best = candidates.max().filter(|(length, ..)| *length > 0);
        best.and_then(|(length, _, Reverse(at))| {
            self.places.range(&self.document, span.start as usize + at, length)
        })
        .unwrap_or(span)
    }

    /// Whether the file was written with an edition, which its descriptor no longer shows.
    pub(crate) fn has_edition(&self) -> bool {
        self.places.documents.get(&self.document).is_some_and(|document| document.rewrite.is_some())
    }

    pub(crate) fn origin(&self, path: &[i32], full_name: &str) -> Origin {
        Origin { span: self.span(path), pointer: full_name.to_owned() }
    }

    /// The comment before a descriptor, or after it on the same line.
    pub(crate) fn docs(&self, path: &[i32]) -> Docs {
        let location = self.locations.get(path);
        let comment = location.and_then(|location| {
            let leading =
                location.leading_comments.as_deref().filter(|comment| !comment.trim().is_empty());
            leading.or(location.trailing_comments.as_deref())
        });
        let text =
            comment.map(|comment| comment.lines().map(str::trim).collect::<Vec<_>>().join("\n"));
        let text = text.map(|text| text.trim().to_owned()).filter(|text| !text.is_empty());
        Docs { summary: None, description: text }
    }

    /// Converts a position of the compiler. Its lines and columns start at zero, and columns count
    /// bytes.
    fn located(&self, span: &[i32]) -> Option<Span> {
        let document = self.places.documents.get(&self.document)?;
        let at = |line: i32, column: i32| {
            let start = document.lines.get(usize::try_from(line).ok()?)?;
            Some(start + usize::try_from(column).ok()?)
        };
        let (start, end) = match *span {
            [line, from, to] => (at(line, from)?, at(line, to)?),
            [line, from, last, to] => (at(line, from)?, at(last, to)?),
            _ => return None,
        };
        self.places.compiled_range(&self.document, start, end.saturating_sub(start))
    }

    /// The start of the file. For files that are built into the compiler, the start of one of the
    /// contract's files.
    fn whole(&self) -> Span {
        let documents = &self.places.documents;
        let document = documents.get(&self.document).or_else(|| documents.values().next());
        Span::new(document.expect("documents compile only after one was read").source, 0, 0)
    }
}
