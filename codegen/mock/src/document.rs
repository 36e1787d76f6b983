//! A document with its model. The model decides which values are valid; examples are only in the
//! document.

use std::collections::HashMap;
use std::ops::Deref;
use std::sync::{Mutex, OnceLock};

use counterpart::message::Format;
use counterpart_build::{DocumentInput, LoadedDocument};
use counterpart_diagnostic::codes::{load, resolve};
use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Severity};
use counterpart_document::load::{Files, Identity, Node};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Content, JsonForm, Media, Origin, RequestBody, Type};
use counterpart_openapi::node_at;
use itertools::Itertools;

use crate::check::DefinitionRules;
use crate::gaps::{self, Gap};
use crate::resources::Resources;
use crate::statics::Derived;

#[derive(Debug)]
pub(crate) struct Document {
    loaded: LoadedDocument,
    pub(crate) gaps: Vec<Gap>,
    /// The other parts that the model lacks, each as a message with its position.
    pub(crate) omissions: Vec<String>,
    /// References that cannot be followed. A first version is served despite them, but in an edit
    /// they are mistakes.
    pub(crate) broken: Vec<BrokenReference>,
    pub(crate) rules: Derived<DefinitionRules>,
    pub(crate) formats: Derived<Format>,
    /// The types for which each example has proven valid, so that it's only checked once.
    pub(crate) valid_examples: Mutex<HashMap<Identity, Vec<Type>>>,
    resources: OnceLock<Resources>,
}

#[derive(Debug)]
pub(crate) struct BrokenReference {
    /// Independent of the position, which edits move.
    pub(crate) message: String,
    pub(crate) report: String,
}

impl Document {
    /// The error lists the diagnostics that would also prevent the generation of code.
    pub(crate) fn load(input: &DocumentInput, files: &dyn Files) -> Result<Self, String> {
        Self::new(LoadedDocument::open(input.clone(), files)?)
    }

    pub(crate) fn new(mut loaded: LoadedDocument) -> Result<Self, String> {
        if let Some(errors) = loaded.errors() {
            return Err(errors);
        }
        for body in loaded.contract.operations.iter_mut().filter_map(|one| one.body.as_mut()) {
            let form = json_form(body);
            body.media.extend(form);
        }

        let diagnostics = &loaded.diagnostics;
        let sources = &loaded.sources;
        let gaps = gaps::find(&loaded);
        let omissions = gaps::omissions(&gaps, diagnostics, sources);
        let broken = diagnostics
            .iter()
            .filter(|found| is_broken_reference(found))
            .unique_by(|found| &found.message)
            .map(|found| BrokenReference {
                message: found.message.clone(),
                report: render::text_of(found, sources, Style::Plain),
            })
            .collect();
        let rules = Derived::new();
        let formats = Derived::new();
        let (valid_examples, resources) = Default::default();
        Ok(Self { loaded, gaps, omissions, broken, rules, formats, valid_examples, resources })
    }

    /// They are searched at the first call, since a mock without state seldom needs them.
    pub(crate) fn resources(&self) -> &Resources {
        self.resources.get_or_init(|| Resources::new(self))
    }

    pub(crate) fn node(&self, origin: &Origin) -> Option<Node<'_>> {
        node_at(self.loaded.workspace(), origin)
    }
}

/// Returns the form that a generated server decodes as the body's JSON, as an ordinary media type.
fn json_form(body: &RequestBody) -> Option<Media> {
    let JsonForm { variant, media_type, fields, others } = body.json_form.clone()?;
    let json = body.media.get(usize::from(variant))?;
    let Content::Json(ty) = &json.content else { return None };
    let content = Content::Form { ty: ty.clone(), fields, others };
    Some(Media { media_type, content, ..json.clone() })
}

impl Deref for Document {
    type Target = LoadedDocument;

    fn deref(&self) -> &LoadedDocument {
        &self.loaded
    }
}

fn is_broken_reference(found: &Diagnostic) -> bool {
    found.severity == Severity::Skipped
        && [load::ALL, resolve::ALL].iter().any(|codes| codes.contains(&found.code))
}

/// The target of the `$ref` in a node, if it has one.
pub(crate) fn target<'w>(resolver: &Resolver<'w>, node: Node<'w>) -> Option<Node<'w>> {
    let reference = node.get("$ref")?;
    // A new resolver first searches all files for identifiers, which takes longer than a whole
    // response.
    let pointer = reference.as_str()?.strip_prefix('#').filter(|pointer| pointer.starts_with('/'));
    let local = pointer.and_then(|pointer| node.document().root().at(pointer));
    local.or_else(|| resolver.resolve_text(reference, &mut Diagnostics::default()))
}

/// The end of a chain of references.
pub(crate) fn followed<'w>(resolver: &Resolver<'w>, node: Node<'w>) -> Node<'w> {
    let chain = std::iter::successors(Some(node), |node| target(resolver, *node));
    chain.take(counterpart_document::resolve::MAX_CHAIN).last().unwrap_or(node)
}
