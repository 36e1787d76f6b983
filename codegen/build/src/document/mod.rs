//! An OpenAPI document for tools that generate nothing, such as `mock` and `conform`. For protos,
//! it's the document of their REST API.

pub(crate) mod operations;

use std::io;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{Diagnostics, Severity, Sources};
use counterpart_document::load::{Files, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::Contract;
use counterpart_openapi::FormerRules;
use counterpart_proto::openapi::{self as rest, Forms, MARKER};

use crate::build::Build;
use crate::config::{Config, Purpose};
use crate::read::openapi::{self, Document};
use crate::read::{Language, Model, Reading, Subject, read};
use crate::settings::{Settings, applicability};

/// The name that diagnostics give to the document of protos, which is in no file.
const REST_DOCUMENT: &str = "openapi-of-protos.json";

/// The input files for a tool that reads a contract: a YAML or JSON OpenAPI document, or protos.
///
/// If you don't need any options, you can pass a path instead.
///
/// ```
/// let input = counterpart_build::DocumentInput::new("openapi.yaml").overlays(["fixes.yaml"]);
/// ```
#[derive(Debug, Clone)]
pub struct DocumentInput {
    settings: Settings,
}

impl DocumentInput {
    /// Creates an input from a root document, a proto or a directory of protos.
    pub fn new(path: impl AsRef<Path>) -> Self {
        Self { settings: Settings::new(path.as_ref()) }
    }

    /// Adds directories to search for proto imports.
    #[must_use]
    pub fn includes(mut self, folders: impl IntoIterator<Item: AsRef<Path>>) -> Self {
        self.settings.includes.extend(folders.into_iter().map(|one| one.as_ref().to_owned()));
        self
    }

    /// Adds OpenAPI Overlay files, which are applied in order.
    #[must_use]
    pub fn overlays(mut self, files: impl IntoIterator<Item: AsRef<Path>>) -> Self {
        self.settings.overlays.extend(files.into_iter().map(|file| file.as_ref().to_owned()));
        self
    }

    /// Names the operations as a crate with these options does, for the CLI.
    #[doc(hidden)]
    pub fn with_names_of(self, config: &Config) -> Result<Self, String> {
        let build = config.apply(Build { settings: self.settings }, Purpose::Compare)?;
        Ok(Self { settings: build.settings })
    }

    /// Keeps only the operations that a crate with these options selects, for the CLI.
    #[doc(hidden)]
    #[must_use]
    pub fn with_selection_of(self, config: &Config) -> Self {
        Self { settings: config.select(Build { settings: self.settings }).settings }
    }
}

impl<P: AsRef<Path>> From<P> for DocumentInput {
    fn from(path: P) -> Self {
        Self::new(path)
    }
}

/// An OpenAPI document and the model that a new crate would use, for tools that serve or call its
/// operations.
#[derive(Debug)]
pub struct LoadedDocument {
    workspace: Workspace,
    version: Version,
    settings: Settings,
    former_rules: FormerRules,
    /// The model, without webhooks.
    pub contract: Contract,
    /// The source files that positions and diagnostics refer to.
    pub sources: Sources,
    /// Warnings, parts omitted from the model, and errors that would prevent code generation.
    pub diagnostics: Diagnostics,
}

impl LoadedDocument {
    /// Reads a document and the files it references, and applies any overlays.
    ///
    /// Protos are read from disk, and converted to a document that describes their REST API,
    /// including every JSON form that the server accepts.
    ///
    /// # Errors
    ///
    /// Returns the formatted errors if no model could be built.
    pub fn open(input: impl Into<DocumentInput>, files: &dyn Files) -> Result<Self, String> {
        let DocumentInput { mut settings } = input.into();
        let path = settings.first_input();
        let is_proto = counterpart_proto::is_proto_file(path)
            || (path.is_dir() && counterpart_proto::has_protos(path));
        if !is_proto {
            if !settings.includes.is_empty() {
                return Err("`-I` has no effect on OpenAPI documents; remove it".to_owned());
            }
            return Self::read(settings, files);
        }

        let includes = std::mem::take(&mut settings.includes);
        let protos = Settings { includes, ..Settings::new(settings.first_input()) };
        let reading = read_protos(&protos)?;
        // A caller that watches the files learns of them by their being read.
        reading.documents.iter().for_each(|proto| drop(files.read(proto, 0)));
        let text = rest_document(&protos, &reading, Forms::Accepted)?;
        settings.inputs = vec![REST_DOCUMENT.into()];
        Self::read(settings, &WithRestDocument { text, others: files })
    }

    /// Like [`open`](Self::open), but always treats the path as an OpenAPI document, so all reads
    /// go through `files`.
    ///
    /// # Errors
    ///
    /// Returns the formatted errors if no model could be built.
    pub fn read_openapi(
        path: &Path,
        overlays: &[PathBuf],
        files: &dyn Files,
    ) -> Result<Self, String> {
        Self::read(DocumentInput::new(path).overlays(overlays).settings, files)
    }

    fn read(settings: Settings, files: &dyn Files) -> Result<Self, String> {
        // A tool's names mustn't depend on the file's name.
        let settings = Settings { name: Some("api".to_owned()), ..settings };
        let mut reading = Reading::new(Language::OpenApi);
        let document = openapi::read(&settings, Subject::Tool, files, &mut reading, &mut |_| ());
        let former_rules = reading.facts.former_rules;
        let Reading { sources, diagnostics, .. } = reading;
        let Some(Document { contract, parsed: Some((workspace, version)), .. }) = document else {
            return Err(errors(&diagnostics, &sources));
        };
        Ok(Self { workspace, version, settings, former_rules, contract, sources, diagnostics })
    }

    /// Returns the formatted error diagnostics, if there are any.
    pub fn errors(&self) -> Option<String> {
        self.diagnostics.has_errors().then(|| errors(&self.diagnostics, &self.sources))
    }

    /// Returns `true` if the document describes a REST API generated from protos, whose errors are
    /// gRPC statuses.
    pub fn is_from_protos(&self) -> bool {
        self.workspace.root().get(MARKER).is_some()
    }

    /// Returns the parsed files with overlays applied. They include details that the model omits,
    /// such as examples.
    pub fn workspace(&self) -> &Workspace {
        &self.workspace
    }

    /// Returns a resolver for references in the [`workspace`](Self::workspace).
    pub fn resolver(&self) -> Resolver<'_> {
        Resolver::new(&self.workspace, self.version)
    }

    /// Returns the other models that a 0.1 release may have made of this document, on which the IDs
    /// in `conform`'s accept files can depend. This lowers the document once for each.
    #[doc(hidden)]
    pub fn former_contracts(&self) -> Vec<Contract> {
        let lower = |rules| {
            let options = openapi::lowering_options(&self.settings, Subject::Compared(rules));
            Some(counterpart_openapi::lower(&self.resolver(), &options).0?.contract)
        };
        FormerRules::combinations([self.former_rules; 2]).into_iter().filter_map(lower).collect()
    }

    /// Bundles the document and all the files it references into one JSON string. This lowers the
    /// document again.
    #[doc(alias = "bundle")]
    pub fn expanded(&self) -> Option<String> {
        let resolver = self.resolver();
        let options = openapi::lowering_options(&self.settings, Subject::Tool);
        let (lowered, _) = counterpart_openapi::lower(&resolver, &options);
        Some(counterpart_openapi::expand(&lowered?))
    }
}

impl Build {
    /// Returns the OpenAPI document for the protos' REST API. Generated crates include it as
    /// `openapi.json`.
    ///
    /// # Errors
    ///
    /// Fails if the input isn't a proto, contains errors, or has no methods that are served over
    /// REST.
    pub fn rest_document(&self) -> Result<String, String> {
        rest_document(&self.settings, &read_protos(&self.settings)?, Forms::Portable)
    }
}

fn read_protos(settings: &Settings) -> Result<Reading, String> {
    let language = settings.language()?;
    if language != Language::Proto {
        return Err(format!("a REST document can only be generated from protos, not {language}"));
    }
    applicability::check_options(settings, language)?;
    Ok(read(&settings.located(), language, Subject::Tool, &mut |_| ()))
}

fn rest_document(settings: &Settings, reading: &Reading, forms: Forms) -> Result<String, String> {
    let Some(Model::Proto(protos)) = &reading.model else {
        return Err(errors(&reading.diagnostics, &reading.sources));
    };
    rest::document(protos, forms, &settings.emit_options().header())
        .ok_or_else(|| "none of the methods in these protos is served over REST".to_owned())
}

/// Adds [`REST_DOCUMENT`] to other files, such as overlays.
struct WithRestDocument<'f> {
    text: String,
    others: &'f dyn Files,
}

impl Files for WithRestDocument<'_> {
    fn read(&self, path: &Path, limit: u64) -> io::Result<Vec<u8>> {
        if path.ends_with(REST_DOCUMENT) {
            Ok(self.text.clone().into_bytes())
        } else {
            self.others.read(path, limit)
        }
    }
}

pub(crate) fn errors(diagnostics: &Diagnostics, sources: &Sources) -> String {
    let errors = diagnostics.iter().filter(|found| found.severity == Severity::Error);
    let errors: Vec<String> =
        errors.map(|error| render::text_of(error, sources, Style::Plain)).collect();
    errors.join("\n").trim_end().to_owned()
}
