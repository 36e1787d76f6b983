//! Reading JSON and YAML documents.
//!
//! ```
//! use counterpart_diagnostic::{Diagnostics, Sources};
//! use counterpart_document::load::{Format, parse};
//!
//! let mut sources = Sources::default();
//! let mut diagnostics = Diagnostics::default();
//! let source = sources.add("openapi.yaml", "openapi: 3.1.0\ninfo: { title: Bundles }\n");
//! let document = parse(source, sources.get(source), Format::Yaml, &mut diagnostics).unwrap();
//! let title = document.root().at("/info/title").unwrap();
//! assert_eq!(title.as_str(), Some("Bundles"));
//! assert_eq!(title.pointer(), "/info/title");
//! assert_eq!(sources.get(source).position(title.span().start).line, 2);
//! ```

mod builder;
mod document;
mod files;
mod findings;
mod json;
mod node;
pub(crate) mod reference;
mod stream;
mod version;
mod workspace;
mod yaml;

pub use document::{Document, Identity, NodeId};
pub use files::{Disk, Files};
pub use node::{Items, Kind, Member, Members, Node};
pub use stream::yaml_documents;
pub use version::Version;
pub(crate) use workspace::Lookup;
pub use workspace::{MAX_BYTES, MAX_FILES, Workspace, read_source};

use builder::Builder;
use counterpart_diagnostic::{Diagnostics, Source, SourceId};
use findings::{Fault, Findings};
use std::ops::Range;

/// Maximum nesting of arrays and objects.
pub const MAX_DEPTH: usize = 512;

/// Maximum number of values in all documents of a contract.
pub const MAX_NODES: usize = 4_000_000;

/// Maximum number of values that aliases and merge keys can add to a document.
pub const MAX_COPIED: usize = 500_000;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    /// JSON as in RFC 8259.
    Json,
    /// YAML 1.2 with the core schema.
    Yaml,
}

impl Format {
    /// Detects the format by the extension of the file or, without a known one, by the first character.
    pub fn of(name: &str, text: &str) -> Self {
        let extension = name.rsplit_once('.').map(|(_, extension)| extension.to_ascii_lowercase());
        match extension.as_deref() {
            Some("json") => Self::Json,
            Some("yaml" | "yml") => Self::Yaml,
            _ if text.trim_start_matches('\u{feff}').trim_start().starts_with(['{', '[']) => Self::Json,
            _ => Self::Yaml,
        }
    }
}

/// Reads a document. Returns `None` and adds an error if the syntax is invalid.
pub fn parse(id: SourceId, source: &Source, format: Format, diagnostics: &mut Diagnostics) -> Option<Document> {
    parse_part(id, source, format, 0..source.text().len(), diagnostics)
}

/// Like [`parse`], for one of the [`yaml_documents`] of a file. JSON is always read whole.
pub fn parse_part(
    id: SourceId,
    source: &Source,
    format: Format,
    part: Range<usize>,
    diagnostics: &mut Diagnostics,
) -> Option<Document> {
    let mut builder = Builder::new(id, source.shared_text());
    let mut findings = Findings::new(id);
    let read = match format {
        Format::Json => json::scan(source.text(), &mut builder, &mut findings),
        Format::Yaml => yaml::read(source.text(), part, &mut builder, &mut findings),
    };
    builder.report_duplicates(&mut findings);
    let whole = read.is_ok();
    if let Err(Fault(fault)) = read {
        findings.push(*fault);
    }
    findings.finish(diagnostics);
    whole.then(|| builder.finish()).flatten()
}
