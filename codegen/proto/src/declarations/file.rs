//! The format of a file with declarations.

use std::collections::{BTreeMap, HashSet};

use counterpart_diagnostic::{Diagnostic, SourceId, Span, codes};
use serde::{Deserialize, Serialize};
use toml::Spanned;

use crate::compile::DeclarationFile;

/// A string with its position.
pub(super) type Text = Spanned<String>;

#[derive(Default, Deserialize, Serialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Content {
    #[serde(skip_serializing)]
    pub(super) version: Option<Text>,
    #[serde(default)]
    pub(super) errors: BTreeMap<Text, ErrorEntry>,
    #[serde(default)]
    pub(super) services: BTreeMap<Text, ErrorList>,
    #[serde(default)]
    pub(super) methods: BTreeMap<Text, MethodEntry>,
    #[serde(default)]
    pub(super) fields: BTreeMap<Text, FieldEntry>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields, expecting = "a table such as `{ status = \"NOT_FOUND\" }`")]
pub(super) struct ErrorEntry {
    pub(super) status: Text,
    pub(super) reason: Option<Text>,
    pub(super) domain: Option<Text>,
    pub(super) detail: Option<Text>,
    pub(super) message: Option<Text>,
    #[serde(skip_serializing)]
    pub(super) description: Option<String>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields, expecting = "a table such as `{ errors = [\"NotFound\"] }`")]
pub(super) struct ErrorList {
    pub(super) errors: Vec<Text>,
}

#[derive(Deserialize, Serialize)]
#[serde(deny_unknown_fields, expecting = "a table such as `{ errors = [\"NotFound\"] }`")]
pub(super) struct MethodEntry {
    /// Without a list, the method has the errors of its service, or else every status.
    pub(super) errors: Option<Vec<Text>>,
    pub(super) validation: Option<ValidationEntry>,
}

#[derive(Clone, Copy, PartialEq, Eq, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum ValidationEntry {
    Handler,
}

#[derive(Debug, Clone, Copy, Default, Deserialize, Serialize)]
#[serde(deny_unknown_fields, default, expecting = "a table such as `{ secret = true }`")]
pub(crate) struct FieldEntry {
    pub(crate) secret: bool,
    pub(crate) required: bool,
}

/// A file that has the format.
pub(super) struct Parsed {
    pub(super) source: SourceId,
    pub(super) content: Content,
    /// It belongs to another contract, of which this one imports a file.
    pub(super) is_imported: bool,
}

impl Parsed {
    pub(super) fn new(file: &DeclarationFile) -> Result<Self, Box<Diagnostic>> {
        let content: Content =
            toml::from_str(&file.text).map_err(|error| malformed(file, &error))?;
        // The version and the errors are those of the other contract.
        let content = if file.is_imported {
            Content { fields: content.fields, ..Content::default() }
        } else {
            content
        };
        Ok(Self { source: file.source, content, is_imported: file.is_imported })
    }

    pub(super) fn span(&self, text: &Text) -> Span {
        span(self.source, text.span())
    }
}

/// Returns the `declarations` of a [stored](crate::stored) contract, as TOML. They only have the
/// fields of `messages`.
pub(crate) fn stored(files: &[DeclarationFile], messages: &HashSet<&str>) -> String {
    let is_used = |field: &str| field.rsplit_once('.').is_some_and(|(ty, _)| messages.contains(ty));
    let mut contents = Vec::new();
    for Parsed { mut content, .. } in files.iter().flat_map(Parsed::new) {
        content.fields.retain(|name, _| is_used(name.get_ref()));
        contents.push(content);
    }
    toml::to_string(&BTreeMap::from([("declarations", contents)])).expect("they came from TOML")
}

fn malformed(file: &DeclarationFile, error: &toml::de::Error) -> Diagnostic {
    let range = error.span().unwrap_or_default();
    let diagnostic = Diagnostic::error(codes::proto::DECLARATIONS, error.message().trim());
    let diagnostic = diagnostic.at(span(file.source, range.clone()), "parsing stopped here");
    let line_start =
        file.text.get(..range.start).and_then(|before| before.rfind('\n')).map_or(0, |at| at + 1);
    let line = file.text.get(line_start..).and_then(|rest| rest.lines().next()).unwrap_or_default();
    let key = line.split('=').next().unwrap_or_default();
    if line.contains(['\u{a0}', '“', '”']) {
        diagnostic.help(
            "this line has a no-break space or typographic quotes; replace them with plain ones",
        )
    } else if !key.contains(['"', '\'']) && (key.contains('/') || key.contains('.')) {
        diagnostic.help("put full names in quotes: `[methods.\"shop.v1.Shop/GetOrder\"]`")
    } else {
        diagnostic
    }
}

fn span(source: SourceId, range: std::ops::Range<usize>) -> Span {
    let byte = |at: usize| u32::try_from(at).unwrap_or(u32::MAX);
    Span::new(source, byte(range.start), byte(range.end))
}
