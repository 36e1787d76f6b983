//! All definitions of a contract.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};
use counterpart_document::load::{Disk, Node, read_source};
use counterpart_model::Version;
use counterpart_openapi::{identifiers, literal};

use crate::definition::{self, Definition, Text};
use crate::findings::Findings;
use crate::input::{self, Part};
use crate::scalars;

/// Properties of a contract that definitions do not contain.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Settings {
    /// The name of the contract, and of the library if the package is published.
    pub name: String,
    /// The version of the contract as a whole. Without it, the label `app.kubernetes.io/version` of
    /// the first definition that has one counts, or else `0.0.0`.
    pub version: Option<String>,
}

/// The kinds of a contract. It implements [`Versioned`](counterpart_diff::evolution::Versioned).
#[derive(Debug)]
pub struct Model {
    pub(crate) name: String,
    pub(crate) version: Version,
    /// Never empty.
    pub(crate) definitions: Vec<Definition>,
    place: Span,
}

impl Model {
    /// The position for diagnostics about the version of the contract.
    pub fn place(&self) -> Span {
        self.place
    }

    /// The number of kinds.
    pub fn kinds(&self) -> usize {
        self.definitions.iter().map(|one| (&one.group, &one.kind)).collect::<BTreeSet<_>>().len()
    }
}

/// Reads the definitions in these files, and passes over other documents. Returns `None` if there
/// is an error.
pub fn load(
    files: &[PathBuf],
    settings: &Settings,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Option<Model> {
    let mut found = Diagnostics::default();
    let mut findings = Findings::default();
    let mut definitions: Vec<Definition> = Vec::new();
    for path in files {
        let Some(source) = read_source(path, &Disk, sources, &mut found) else { continue };
        for part in input::parts(source, sources, &mut found) {
            for node in input::definitions(part.document.root()) {
                scalars::check(node, sources.get(source).text(), &mut findings);
                let text = own_text(node, &part, path, sources);
                if let Some(definition) = definition::read(node, text, &mut findings, &mut found) {
                    add(definition, &mut definitions, &mut found);
                }
            }
        }
    }
    if definitions.is_empty() && !found.has_errors() {
        let error = Diagnostic::error(
            codes::crd::INVALID,
            "no CustomResourceDefinitions found in the input",
        );
        found.push(
            error.help("pass a YAML or JSON file that contains CRDs, or a directory of such files"),
        );
    }
    findings.report(&mut found);
    let has_errors = found.has_errors();
    diagnostics.extend(found);
    let first = definitions.first().filter(|_| !has_errors)?;
    let label = definitions.iter().find_map(|definition| definition.release.as_ref());
    let version =
        settings.version.as_deref().or(label.map(|label| label.text.as_str())).unwrap_or("0.0.0");
    Some(Model {
        name: settings.name.clone(),
        version: identifiers::version(version),
        place: label.map_or(first.place, |label| label.place),
        definitions,
    })
}

/// The text that a program installs: as it is written, unless the definition is an item of a list
/// or comes from a cluster.
fn own_text(node: Node<'_>, part: &Part, path: &Path, sources: &Sources) -> Text {
    let file = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let whole = sources.get(node.source()).text();
    // The API server refuses to create an object that has a `resourceVersion`.
    let is_rewritten = node.parent().is_some() || node.at("/metadata/resourceVersion").is_some();
    let content = if is_rewritten {
        definition::installable(literal(node)).to_json() + "\n"
    } else if part.is_alone {
        whole.to_owned()
    } else {
        whole.get(part.range.clone()).unwrap_or_default().to_owned()
    };
    Text { file, content, is_whole_file: part.is_alone && !is_rewritten }
}

/// Releases often have each definition twice: in a file of its own, and in a bundle. Catalogues
/// have one for each version.
fn add(definition: Definition, all: &mut Vec<Definition>, diagnostics: &mut Diagnostics) {
    let is_own = |name: &str| definition.versions.iter().any(|version| version.name == name);
    let overlaps = |other: &&Definition| {
        (&other.group, &other.kind) == (&definition.group, &definition.kind)
            && other.versions.iter().any(|version| is_own(&version.name))
    };
    let Some(earlier) = all.iter().find(overlaps) else { return all.push(definition) };
    if crate::evolution::differ(earlier, &definition) {
        let message = format!(
            "kind `{}` in `{}` has two conflicting definitions",
            definition.kind, definition.group
        );
        let error = Diagnostic::error(codes::crd::INVALID, message).help("remove one of them");
        diagnostics.push(
            error
                .at(definition.place, "defined again here")
                .at(earlier.place, "first defined here"),
        );
    }
}
