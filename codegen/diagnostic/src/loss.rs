//! The parts of a document that generated code lacks.
//!
//! Neither the code nor the severity of a diagnostic tells whether something is lost. A skipped
//! media type costs nothing next to JSON, and the whole operation if it is the only one. So the
//! stage that finds a loss marks it.

use crate::Diagnostic;

/// A part of the document that's missing from generated code.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Loss {
    pub kind: LossKind,
    /// The name in the document, such as `listPets` or `Pet.tags`.
    pub name: String,
    /// The diagnostic that explains why. This can only be `None` for an operation.
    pub cause: Option<Diagnostic>,
}

/// The kind of loss, most serious first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum LossKind {
    /// An operation is not generated.
    Operation,
    /// Every call to an operation fails.
    Success,
    /// A request has no place for the file that it uploads.
    Upload,
    /// A call returns something other than its result.
    Result,
    /// A stream's items have the wrong type.
    Stream,
    /// A union's value can be decoded as the wrong variant.
    Variant,
    /// A body, or a media type with no equivalent alternative, is not generated.
    Body,
    /// A type has no valid value.
    Type,
    /// A type rejects some values that the service uses.
    Values,
    /// A file is read as text.
    File,
    /// A string is read as text, although it may be a file.
    PossibleFile,
    /// A schema is untyped JSON, because its reference is broken.
    Schema,
    /// A number is untyped JSON.
    Number,
    /// A request's property only takes objects, although it may have another type.
    Object,
    /// A property or a header has no field.
    Field,
    /// An operation needs an `Authorization` header, but has no argument or scheme for it.
    Credential,
    /// A method is named after a hash.
    Name,
    /// A recursive inline schema is unrolled. This comes last because its repair moves the schema,
    /// which other actions may target.
    Recursion,
}

impl LossKind {
    /// The words before a list of such losses.
    pub(crate) fn heading(self) -> &'static str {
        match self {
            Self::Operation => "missing operations",
            Self::Success => "operations that always fail",
            Self::Upload => "uploads that can't carry a file",
            Self::Result => "operations that return the wrong body",
            Self::Stream => "streams that may have the wrong item type",
            Self::Variant => "unions that may select the wrong variant",
            Self::Body => "missing bodies",
            Self::Type => "types without a valid value",
            Self::Values => "types that reject real values",
            Self::File => "files that are read as text",
            Self::PossibleFile => "strings that may be files",
            Self::Schema => "missing schemas that fall back to `Json`",
            Self::Number => "numbers without a type",
            Self::Object => "nullable objects that may have another type",
            Self::Field => "missing fields",
            Self::Credential => "operations without their `Authorization` header",
            Self::Name => "unreadable method names",
            Self::Recursion => "recursive schemas that end in `Json`",
        }
    }
}
