//! The files of a contract, in a folder or in memory, by the names under which they are imported.

use std::collections::BTreeMap;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use counterpart_model::rpc::{ExternPackage, ProstSettings};
use protox::file::File;

use crate::editions::{self, Edition};
use crate::library;
use crate::text::Text;

pub(crate) const OPTIONS_NAME: &str = "counterpart/v1/options.proto";

/// Maximum size of a file in bytes.
const LARGEST: u64 = 64 << 20;

/// The `.proto` files of a contract.
#[derive(Debug, Clone)]
pub struct Documents {
    place: Place,
    pub(crate) declarations: Vec<DeclarationText>,
    pub(crate) extern_packages: Vec<ExternPackage>,
    pub(crate) prost: ProstSettings,
    pub(crate) cel: CelRules,
    /// The `buf.yaml` above an input, which can explain a missing import.
    pub(crate) buf_file: Option<PathBuf>,
    pub(crate) vendor_directory: Option<VendorDirectory>,
}

/// Where a crate with saved options keeps third-party protos, as shown in help messages.
///
/// Suggesting `-I` would be wrong for such a crate: it replaces the saved includes, for one run.
#[doc(hidden)]
#[derive(Debug, Clone)]
pub struct VendorDirectory {
    pub path: String,
    /// The path of the crate's `counterpart.toml`.
    pub options_file: String,
    /// The TOML value to give `include`, unless it already lists the directory.
    pub new_include: Option<String>,
}

/// What becomes of protovalidate's rules in CEL.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum CelRules {
    /// They are compiled, and are in the model. This default needs the `cel` feature.
    Enforced,
    /// They are in the model without being compiled, for a contract that yields no code.
    Uncompiled,
}

/// A file with declarations, before it is added to the sources.
#[derive(Debug, Clone)]
pub(crate) struct DeclarationText {
    pub(crate) shown: String,
    pub(crate) text: String,
    /// It belongs to a proto that is only imported.
    pub(crate) is_imported: bool,
}

#[derive(Debug, Clone)]
enum Place {
    Folder { path: PathBuf, shown: String },
    Texts(BTreeMap<String, String>),
    Parsed(Files),
}

/// Files by name.
pub(crate) type Files = BTreeMap<String, Arc<Document>>;

/// One file, parsed but not yet linked with its imports.
#[derive(Debug, Clone)]
pub(crate) struct Document {
    /// Its name in diagnostics.
    pub(crate) shown: String,
    /// Empty for a descriptor.
    pub(crate) text: Text,
    pub(crate) content: Content,
    /// Set for a file with an edition, whose `content` is proto2 until it is lowered.
    pub(crate) edition: Option<Edition>,
}

#[derive(Debug, Clone)]
pub(crate) enum Content {
    Parsed(Box<File>),
    /// The text has syntax errors.
    Invalid,
    /// The file exists, but cannot be read for this reason.
    Unreadable(String),
}

impl Documents {
    /// Uses the files of a folder. `shown` is the name of the folder in diagnostics.
    pub fn folder(path: impl Into<PathBuf>, shown: impl Into<String>) -> Self {
        Self::new(Place::Folder { path: path.into(), shown: shown.into() })
    }

    /// Uses files in memory: pairs of name and text.
    pub fn texts<N: Into<String>, T: Into<String>>(
        texts: impl IntoIterator<Item = (N, T)>,
    ) -> Self {
        let texts = texts.into_iter().map(|(name, text)| (name.into(), text.into()));
        Self::new(Place::Texts(texts.collect()))
    }

    /// Adds the text of a TOML file that declares errors, secret and required fields, and the
    /// version. `shown` is its name in diagnostics.
    #[must_use]
    pub fn with_declarations(mut self, shown: impl Into<String>, text: impl Into<String>) -> Self {
        self.declarations.push(DeclarationText {
            shown: shown.into(),
            text: text.into(),
            is_imported: false,
        });
        self
    }

    /// Takes the types of a package, and of those below it, from a module of another crate:
    /// `::google_types::r#type`. For the full name of a message or enum, `module` is the path of
    /// its type.
    #[must_use]
    pub fn with_extern_package(
        mut self,
        package: impl Into<String>,
        module: impl Into<String>,
    ) -> Self {
        self.extern_packages.push(ExternPackage { name: package.into(), module: module.into() });
        self
    }

    /// Configures the generator of messages.
    #[must_use]
    pub fn with_prost(self, prost: ProstSettings) -> Self {
        Self { prost, ..self }
    }

    #[must_use]
    pub fn with_cel_rules(self, cel: CelRules) -> Self {
        Self { cel, ..self }
    }

    #[doc(hidden)]
    #[must_use]
    pub fn with_vendor_directory(self, vendor_directory: Option<VendorDirectory>) -> Self {
        Self { vendor_directory, ..self }
    }

    pub(crate) fn parsed(files: Files) -> Self {
        Self::new(Place::Parsed(files))
    }

    fn new(place: Place) -> Self {
        Self {
            place,
            buf_file: None,
            vendor_directory: None,
            declarations: Vec::new(),
            extern_packages: Vec::new(),
            prost: ProstSettings::default(),
            cel: CelRules::Enforced,
        }
    }

    /// The roots and all that they import, without missing files and without those that are built
    /// in as descriptors.
    pub(crate) fn with_imports(&self, roots: &[String]) -> Files {
        let mut files = Files::new();
        let mut open = roots.to_vec();
        while let Some(name) = open.pop() {
            if files.contains_key(&name) || library::well_known_file(&name).is_some() {
                continue;
            }
            let options =
                || Arc::new(Document::parse(&name, name.clone(), library::OPTIONS.as_bytes()));
            if let Some(document) =
                self.open(&name).or_else(|| (name == OPTIONS_NAME).then(options))
            {
                open.extend_from_slice(document.imports());
                files.extend(document.language_features());
                files.insert(name, document);
            } else {
                open.extend(library::fallback_imports(&name));
            }
        }
        files
    }

    fn open(&self, name: &str) -> Option<Arc<Document>> {
        let document = match &self.place {
            Place::Parsed(files) => return files.get(name).cloned(),
            Place::Texts(texts) => {
                Document::parse(name, name.to_owned(), texts.get(name)?.as_bytes())
            }
            Place::Folder { path, shown } => {
                let path = Some(path.join(name)).filter(|path| path.is_file())?;
                let folder = shown.trim_end_matches('/');
                let shown =
                    if shown.is_empty() { name.to_owned() } else { format!("{folder}/{name}") };
                Document::of_content(name, &path, shown, &read(&path))
            }
        };
        Some(Arc::new(document))
    }
}

impl Document {
    pub(crate) fn parse(name: &str, shown: String, bytes: &[u8]) -> Self {
        let text = Text::decode(bytes);
        let edition = Edition::of_text(&text.text);
        let mut document = Self { shown, text, content: Content::Invalid, edition };
        if let Ok(file) = File::from_source(name, document.parser_input()) {
            document.content = Content::Parsed(file.into());
        }
        document
    }

    pub(crate) fn of_content(
        name: &str,
        path: &Path,
        shown: String,
        content: &io::Result<Vec<u8>>,
    ) -> Self {
        let document = match content {
            Ok(bytes) => Self::parse(name, shown, bytes),
            Err(error) => return Self::unreadable(shown, error.to_string()),
        };
        // A syntax error would quote a file such as `.env`, also through a link.
        let is_proto = || crate::is_proto_file(&path.canonicalize().unwrap_or_default());
        if document.file().is_none() && !is_proto() {
            return Self::unreadable(document.shown, "it isn't a `.proto` file".to_owned());
        }
        document
    }

    fn unreadable(shown: String, reason: String) -> Self {
        Self { shown, text: Text::default(), content: Content::Unreadable(reason), edition: None }
    }

    /// The text to which the positions of the compiler refer.
    pub(crate) fn parser_input(&self) -> &str {
        self.edition.as_ref().map_or(&self.text.text, |edition| &edition.proto2.text)
    }

    pub(crate) fn file(&self) -> Option<&File> {
        match &self.content {
            Content::Parsed(file) => Some(file),
            Content::Invalid | Content::Unreadable(_) => None,
        }
    }

    pub(crate) fn imports(&self) -> &[String] {
        self.file().map_or(&[], |file| &file.file_descriptor_proto().dependency)
    }

    pub(crate) fn package(&self) -> &str {
        self.file().map_or("", |file| file.file_descriptor_proto().package())
    }

    /// Empty files in place of the imports with the features of other languages. Their uses have
    /// been removed, and the real files need a newer compiler.
    fn language_features(&self) -> impl Iterator<Item = (String, Arc<Self>)> {
        let imports = self.imports().iter();
        imports
            .filter(|name| self.edition.is_some() && editions::defines_language_features(name))
            .map(|name| (name.clone(), Arc::new(Self::parse(name, name.clone(), b"package pb;"))))
    }
}

/// Reads a regular file. A device or a pipe could be endless.
pub(crate) fn read(path: &Path) -> io::Result<Vec<u8>> {
    match std::fs::metadata(path)? {
        found if !found.is_file() => Err(io::Error::other("not a regular file")),
        found if found.len() > LARGEST => Err(io::Error::other("larger than 64 MiB")),
        _ => std::fs::read(path),
    }
}
