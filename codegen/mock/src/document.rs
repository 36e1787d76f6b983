//! A document with its model. The model decides which values are valid; examples are only in the document.

use std::collections::HashSet;
use std::path::Path;

use counterpart::message::Format;
use counterpart_diagnostic::codes::{load, resolve};
use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity, Sources};
use counterpart_document::load::{Files, Node, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Origin};
use counterpart_openapi::{Lowered, Options, Settings};

use crate::check::DefinitionRules;
use crate::gaps::{self, Gap};
use crate::statics::Derived;

#[derive(Debug)]
pub(crate) struct Document {
    workspace: Workspace,
    version: Version,
    pub(crate) contract: Contract,
    pub(crate) gaps: Vec<Gap>,
    /// The other parts that the model lacks, each as a message with its position.
    pub(crate) omissions: Vec<String>,
    /// References that cannot be followed. A first version is served despite them, but in an edit they are mistakes.
    pub(crate) broken: Vec<BrokenReference>,
    pub(crate) rules: Derived<DefinitionRules>,
    pub(crate) formats: Derived<Format>,
}

#[derive(Debug)]
pub(crate) struct BrokenReference {
    /// Independent of the position, which edits move.
    pub(crate) message: String,
    pub(crate) report: String,
}

impl Document {
    /// The error lists the diagnostics that would also prevent the generation of code.
    pub(crate) fn load(path: &Path, files: &dyn Files) -> Result<Self, String> {
        let (mut sources, mut diagnostics) = (Sources::default(), Diagnostics::default());
        let document = Self::try_load(path, files, &mut sources, &mut diagnostics);
        document.filter(|_| !diagnostics.has_errors()).ok_or_else(|| {
            let errors = diagnostics.iter().filter(|found| found.severity == Severity::Error);
            let errors: Vec<String> = errors.map(|error| render::text_of(error, &sources, Style::Plain)).collect();
            errors.join("\n").trim_end().to_owned()
        })
    }

    fn try_load(path: &Path, files: &dyn Files, sources: &mut Sources, diagnostics: &mut Diagnostics) -> Option<Self> {
        let workspace = Workspace::load(path, files, sources, diagnostics)?;
        let version = Version::of(workspace.root(), diagnostics)?;
        let resolver = Resolver::new(&workspace, version);
        let (lowered, found) = lower(&resolver);
        diagnostics.extend(found);
        let contract = lowered?.contract;
        let gaps = gaps::find(&resolver, &contract, diagnostics, sources);
        let omissions = gaps::omissions(&gaps, diagnostics, sources);
        let mut seen = HashSet::new();
        let broken = diagnostics
            .iter()
            .filter(|found| is_broken_reference(found) && seen.insert(found.message.clone()))
            .map(|found| BrokenReference {
                message: found.message.clone(),
                report: render::text_of(found, sources, Style::Plain),
            })
            .collect();
        let (rules, formats) = (Derived::new(), Derived::new());
        Some(Self { workspace, version, contract, gaps, omissions, broken, rules, formats })
    }

    pub(crate) fn resolver(&self) -> Resolver<'_> {
        Resolver::new(&self.workspace, self.version)
    }

    /// The place in the document that a part of the model comes from.
    pub(crate) fn node(&self, origin: &Origin) -> Option<Node<'_>> {
        self.workspace.document(origin.span.source)?.root().at(&origin.pointer)
    }

    /// The document as one JSON text, with all files that it refers to.
    pub(crate) fn expanded(&self) -> Option<String> {
        lower(&self.resolver()).0.as_ref().map(counterpart_openapi::expand)
    }
}

fn is_broken_reference(found: &Diagnostic) -> bool {
    found.severity == Severity::Skipped && [load::ALL, resolve::ALL].iter().any(|codes| codes.contains(&found.code))
}

/// Lowers a document as for the newest interface of generated code.
fn lower<'w>(resolver: &'w Resolver<'w>) -> (Option<Lowered<'w>>, Diagnostics) {
    let mut options = Options::default();
    options.knows_frameworks = true;
    counterpart_openapi::lower_with_options(resolver, &Settings { name: "mock".to_owned(), version: None }, &options)
}

/// The target of the `$ref` in a node, if it has one.
pub(crate) fn target<'w>(resolver: &Resolver<'w>, node: Node<'w>) -> Option<Node<'w>> {
    let reference = node.get("$ref")?;
    // A new resolver first searches all files for identifiers, which takes longer than a whole response.
    let pointer = reference.as_str()?.strip_prefix('#').filter(|pointer| pointer.starts_with('/'));
    let local = pointer.and_then(|pointer| node.document().root().at(pointer));
    local.or_else(|| resolver.resolve_text(reference, &mut Diagnostics::default()))
}

/// The end of a chain of references.
pub(crate) fn followed<'w>(resolver: &Resolver<'w>, node: Node<'w>) -> Node<'w> {
    let chain = std::iter::successors(Some(node), |node| target(resolver, *node));
    chain.take(counterpart_document::resolve::MAX_CHAIN).last().unwrap_or(node)
}
