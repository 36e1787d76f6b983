//! Diagnostics with stable codes and source locations, rendered as text.
//!
//! Each generator stage adds what it finds to [`Diagnostics`] and continues, so that a single run
//! reports every problem in a document. [`codes`] lists and explains each kind of diagnostic, and
//! [`render`] prints them.
//!
//! ```
//! use counterpart_diagnostic::render::{Style, text};
//! use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};
//!
//! let mut sources = Sources::default();
//! let source = sources.add("openapi.yaml", "openapi: 4.0\n");
//! let mut diagnostics = Diagnostics::default();
//! diagnostics.push(
//!     Diagnostic::error(codes::load::VERSION, "OpenAPI 4.0 is not supported")
//!         .at(Span::new(source, 9, 12), "the version is here")
//!         .help("convert the document to OpenAPI 3.1"),
//! );
//! assert!(diagnostics.has_errors());
//! assert!(text(&diagnostics, &sources, Style::Plain).contains("openapi.yaml:1:10"));
//! ```
//!
//! This crate is part of Counterpart's code generator. To generate code, use the `counterpart` CLI
//! or the `counterpart-build` library.

mod action;
mod code;
pub mod codes;
mod diagnostic;
mod loss;
pub mod render;
mod source;
mod suggest;
mod text;

pub use action::{Action, Change, Target};
pub use code::{Code, ServerRule};
pub use diagnostic::{Diagnostic, Diagnostics, ErrorFor, Label, Losses, Severity};
pub use loss::{Loss, LossKind};
pub use source::{Position, Source, SourceId, Sources, Span};
pub use suggest::{invisible_character, is_spelling_of, nearest_name};
pub use text::FileText;
