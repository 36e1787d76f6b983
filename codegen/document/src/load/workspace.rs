//! All files of a contract.

use super::document::Document;
use super::files::Files;
use super::membership::Unvouched;
use super::node::Node;
use super::reference::{Base, Reference, is_reference, join, normalize};
use super::sections;
use super::swagger::{self, Targets};
use super::{Format, MAX_NODES, descriptions, membership, overlay, parse};
use counterpart_diagnostic::{
    Code, Diagnostic, Diagnostics, ErrorFor, FileText, SourceId, Sources, Span, codes,
};
use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};
use std::hash::{DefaultHasher, Hasher as _};
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};

/// Maximum number of files in a contract.
pub const MAX_FILES: usize = 10_000;

/// Maximum size of all files of a contract together.
pub const MAX_BYTES: u64 = 64 * 1024 * 1024;

/// The root document and all files that it refers to, directly or through other files.
///
/// A missing file is only reported when a reference to it is followed, since an example can contain
/// text that looks like a reference.
///
/// If the root document is Swagger 2.0, all documents are converted to OpenAPI 3.0. Their values
/// keep the positions that they have in the files.
#[derive(Debug, Clone)]
pub struct Workspace {
    files: Vec<Loaded>,
    by_path: BTreeMap<PathBuf, Entry>,
    by_source: HashMap<SourceId, usize>,
    /// A hash of each file that doesn't belong to the contract.
    refused: HashMap<PathBuf, u64>,
    unvouched: Vec<Unvouched>,
    /// Empty unless the documents were converted from Swagger 2.0.
    targets: Targets,
    /// The documents before that conversion.
    swagger: Option<Box<Self>>,
    /// The positions of the sections whose references were followed.
    pub(super) followed_sections: HashSet<Span>,
}

#[derive(Debug, Clone)]
struct Loaded {
    path: PathBuf,
    source: SourceId,
    document: Option<Document>,
    diagnostics: Diagnostics,
    /// False if the file doesn't belong to the contract.
    is_member: bool,
}

/// The result of reading a file.
#[derive(Debug, Clone)]
enum Entry {
    Read(usize),
    Failed(Failure),
}

/// The reason why a file cannot be used.
#[derive(Debug, Clone)]
pub(crate) struct Failure {
    code: &'static Code,
    message: String,
    help: &'static str,
    /// The position of invalid text in the file.
    place: Option<Span>,
}

/// The target of a reference to a file.
pub(crate) enum Lookup<'w> {
    Document(&'w Document),
    /// A file with syntax errors.
    Broken(SourceId, &'w Diagnostics),
    Failed(&'w Failure),
}

impl Workspace {
    /// Reads a document and all files that it refers to. Returns `None` and adds an error if the
    /// root document is invalid.
    ///
    /// `overlays` are files in the format OpenAPI Overlay, which are applied to the root document
    /// in their order. They see a Swagger 2.0 document before its conversion.
    pub fn load_with_overlays(
        path: &Path,
        overlays: &[PathBuf],
        files: &dyn Files,
        sources: &mut Sources,
        diagnostics: &mut Diagnostics,
    ) -> Option<Self> {
        let workspace = Self::load_unconverted(path, overlays, files, sources, diagnostics)?;
        workspace.name_minified_parts(sources);
        sections::follow(&workspace).unwrap_or(workspace).converted(diagnostics)
    }

    /// Converts the documents if they're Swagger 2.0.
    fn converted(self, diagnostics: &mut Diagnostics) -> Option<Self> {
        if !swagger::is_swagger_2(self.root()) {
            return Some(self);
        }
        let mut converted = swagger::convert(&self, diagnostics)?;
        let mut workspace = Self { targets: converted.targets, ..self.clone() };
        for file in &mut workspace.files {
            file.document = converted.documents.remove(&file.source);
        }
        workspace.swagger = Some(Box::new(self));
        Some(workspace)
    }

    /// Returns true if a value is part of a section that the files only have a reference to.
    pub fn is_in_followed_section(&self, node: Node<'_>) -> bool {
        node.ancestors().any(|outer| self.followed_sections.contains(&outer.place()))
    }

    /// Like [`load_with_overlays`](Self::load_with_overlays), but leaves Swagger 2.0 as it is,
    /// which is how a further overlay would see it.
    pub fn load_unconverted(
        path: &Path,
        overlays: &[PathBuf],
        files: &dyn Files,
        sources: &mut Sources,
        diagnostics: &mut Diagnostics,
    ) -> Option<Self> {
        let mut loader = Loader {
            files,
            overlays,
            sources,
            workspace: Self {
                files: Vec::new(),
                by_path: BTreeMap::new(),
                by_source: HashMap::new(),
                refused: HashMap::new(),
                unvouched: Vec::new(),
                targets: Targets::new(),
                swagger: None,
                followed_sections: HashSet::new(),
            },
            applied: Vec::new(),
            queue: VecDeque::new(),
            bytes_left: MAX_BYTES,
            nodes_left: MAX_NODES,
        };
        loader.request(normalize(path));
        loader.run();
        let Loader { mut workspace, applied, sources, .. } = loader;
        let mut refusals = Diagnostics::default();
        if workspace.files.len() > 1 {
            workspace.keep_members(files, sources, &mut refusals);
        }
        descriptions::inline(&mut workspace, sources);
        if let Some(Entry::Failed(failure)) = workspace.by_path.get(&normalize(path)) {
            diagnostics.push(failure.diagnostic(None));
            return None;
        }
        let root = workspace.files.first()?;
        let mut found = root.diagnostics.clone();
        for overlay in applied.iter().filter(|_| root.document.is_some()) {
            overlay::other_files::report(overlay.root(), &workspace, &mut found);
        }
        found.extend(refusals);
        diagnostics.extend(found);
        root.document.is_some().then_some(workspace)
    }

    /// Forgets the content of the files that don't belong to the contract.
    fn keep_members(
        &mut self,
        files: &dyn Files,
        sources: &Sources,
        diagnostics: &mut Diagnostics,
    ) {
        let (members, unvouched) = membership::members(self, files, diagnostics);
        self.unvouched = unvouched;
        for file in self.files.iter_mut().filter(|file| !members.contains(&file.source)) {
            file.is_member = false;
            // A checkout can change the line ends.
            let mut hasher = DefaultHasher::new();
            hasher.write(sources.get(file.source).text().replace('\r', "").as_bytes());
            self.refused.insert(file.path.clone(), hasher.finish());

            // A syntax error in JSON or YAML is still worth reporting. Both names count, since a
            // link that's named like Markdown would become a description.
            let is_reported =
                is_json_or_yaml(&file.path) && is_json_or_yaml(&files.real_path(&file.path));
            if file.document.take().is_some() || !is_reported {
                let failure = Failure {
                    code: codes::load::UNRELATED_FILE,
                    message: membership::refusal(&file.path),
                    help: membership::HELP,
                    place: None,
                };
                self.by_path.insert(file.path.clone(), Entry::Failed(failure));
            }
        }
    }

    /// Returns a hash of the file that an object's `$ref` names, if that file doesn't belong to the
    /// contract. It's only comparable within one process.
    pub fn refused_file_hash(&self, node: Node<'_>) -> Option<u64> {
        let Base::File(file) = Reference::parse(node.get_str("$ref")?).base else {
            return None;
        };
        self.refused.get(&join(self.path(node.source())?, file)).copied()
    }

    /// The root of the first document.
    ///
    /// # Panics
    ///
    /// Never, since loading only returns a workspace with a root document.
    pub fn root(&self) -> Node<'_> {
        let root = self.files.first().and_then(|file| file.document.as_ref());
        root.expect("a workspace is only made of a root document").root()
    }

    /// The paths of all files, beginning with the root document. Build scripts watch them for
    /// changes.
    pub fn files(&self) -> impl Iterator<Item = &Path> {
        self.files.iter().filter(|file| file.is_member).map(|file| file.path.as_path())
    }

    /// The paths of all files that were looked for, including missing and refused ones.
    pub fn requested_files(&self) -> impl Iterator<Item = &PathBuf> {
        self.by_path.keys()
    }

    /// The contract's files that could be private.
    pub fn unvouched(&self) -> &[Unvouched] {
        &self.unvouched
    }

    /// All valid documents, beginning with the root document.
    pub fn documents(&self) -> impl Iterator<Item = &Document> {
        self.files.iter().filter_map(|file| file.document.as_ref())
    }

    pub fn document(&self, source: SourceId) -> Option<&Document> {
        self.file(source)?.document.as_ref()
    }

    pub fn path(&self, source: SourceId) -> Option<&Path> {
        Some(&self.file(source)?.path)
    }

    fn file(&self, source: SourceId) -> Option<&Loaded> {
        self.files.get(*self.by_source.get(&source)?)
    }

    /// Returns true if the root document refers to another valid document.
    pub fn is_split(&self) -> bool {
        self.documents().nth(1).is_some()
    }

    /// Returns true if the documents were converted from Swagger 2.0.
    pub fn is_converted(&self) -> bool {
        self.swagger.is_some()
    }

    /// Returns the Swagger 2.0 documents that these were converted from.
    pub fn swagger(&self) -> Option<&Self> {
        self.swagger.as_deref()
    }

    /// Returns a document to change, and the problems that were found while it was read.
    pub(super) fn edit(&mut self, source: SourceId) -> Option<(&mut Document, &mut Diagnostics)> {
        let file = self.files.get_mut(*self.by_source.get(&source)?)?;
        Some((file.document.as_mut()?, &mut file.diagnostics))
    }

    /// The problems that were found while a file was read.
    pub(crate) fn diagnostics(&self, source: SourceId) -> Option<&Diagnostics> {
        Some(&self.file(source)?.diagnostics)
    }

    /// The target of a reference or the reason why it has none, if the conversion from Swagger 2.0
    /// has recorded that.
    pub(crate) fn converted_target(
        &self,
        reference: Node<'_>,
    ) -> Option<Result<Node<'_>, &Diagnostic>> {
        Some(match self.targets.get(&reference.identity())? {
            Ok(target) => Ok(self.document(target.source)?.node(target.node)),
            Err(missing) => Err(missing.as_ref()),
        })
    }

    /// Finds the file that a reference in `from` names.
    pub(crate) fn lookup(&self, from: SourceId, file: &str) -> Option<Lookup<'_>> {
        let loaded = match self.by_path.get(&join(self.path(from)?, file))? {
            Entry::Failed(failure) => return Some(Lookup::Failed(failure)),
            Entry::Read(index) => self.files.get(*index)?,
        };
        Some(match &loaded.document {
            Some(document) => Lookup::Document(document),
            None => Lookup::Broken(loaded.source, &loaded.diagnostics),
        })
    }
}

impl Failure {
    /// The diagnostic for a reference at `asked`, or for the root document if there is no
    /// reference.
    pub(crate) fn diagnostic(&self, asked: Option<Span>) -> Diagnostic {
        let is_missing_root = asked.is_none() && self.code == codes::load::FILE;
        let help = if is_missing_root { "check the file path" } else { self.help };
        // Only what contains the reference is skipped. Without a root document, there is nothing to
        // generate.
        let found = match asked {
            Some(_) => Diagnostic::skipped(self.code, self.message.clone()),
            None => Diagnostic::error(self.code, self.message.clone()),
        };
        let mut found = found.help(help);
        if self.code == codes::load::UNRELATED_FILE {
            found = found.error_for(ErrorFor::Everyone);
        }
        let found =
            asked.into_iter().fold(found, |found, asked| found.at(asked, "referenced here"));
        self.place.into_iter().fold(found, |found, place| found.at(place, "first invalid byte"))
    }
}

/// Reads files until all references are covered.
struct Loader<'a> {
    files: &'a dyn Files,
    /// Those that are not applied yet.
    overlays: &'a [PathBuf],
    applied: Vec<Document>,
    sources: &'a mut Sources,
    workspace: Workspace,
    queue: VecDeque<PathBuf>,
    bytes_left: u64,
    nodes_left: usize,
}

impl Loader<'_> {
    /// Adds a file to the queue, unless it is already there.
    fn request(&mut self, path: PathBuf) {
        if self.workspace.by_path.contains_key(&path) {
            return;
        }

        let many = self.workspace.by_path.len() >= MAX_FILES;
        let entry = if many {
            Entry::Failed(Failure {
                code: codes::load::LIMIT,
                message: format!("the contract refers to more than {MAX_FILES} files"),
                help: "split it into smaller contracts",
                place: None,
            })
        } else {
            self.queue.push_back(path.clone());
            Entry::Read(usize::MAX)
        };
        self.workspace.by_path.insert(path, entry);
    }

    fn run(&mut self) {
        while let Some(path) = self.queue.pop_front() {
            let entry = match self.read(&path) {
                Ok(file) => {
                    let wanted =
                        file.document.as_ref().map(|document| named_files(document, &path));
                    self.workspace.files.push(file);
                    wanted.into_iter().flatten().for_each(|path| self.request(path));
                    Entry::Read(self.workspace.files.len() - 1)
                }
                Err(failure) => Entry::Failed(failure),
            };
            self.workspace.by_path.insert(path, entry);
        }
    }

    fn read(&mut self, path: &Path) -> Result<Loaded, Failure> {
        let name = path.display().to_string();
        let bytes = read_bytes(path, self.files, &mut self.bytes_left)?;
        let mut diagnostics = Diagnostics::default();
        let id = add_source(path, &bytes, self.sources, &mut diagnostics).map_err(|failure| {
            // An excerpt could reveal a private file.
            let is_quoted =
                self.workspace.files.is_empty() || is_json_or_yaml(&self.files.real_path(path));
            Failure { place: failure.place.filter(|_| is_quoted), ..failure }
        })?;
        let source = self.sources.get(id);
        let mut document = parse(id, source, Format::of(&name, source.text()), &mut diagnostics);
        let repeated = document.as_ref().map_or(0, |document| document.repeated_bytes);
        self.bytes_left = self.bytes_left.saturating_sub(repeated);

        // The root document is read first.
        for overlay in std::mem::take(&mut self.overlays) {
            document =
                document.and_then(|document| self.overlaid(document, overlay, &mut diagnostics));
        }
        self.nodes_left = self
            .nodes_left
            .checked_sub(document.as_ref().map_or(0, Document::len))
            .ok_or_else(|| Failure {
            code: codes::load::LIMIT,
            message: format!("the documents contain more than {MAX_NODES} values"),
            help: "split it into smaller contracts",
            place: None,
        })?;
        self.workspace.by_source.insert(id, self.workspace.files.len());
        Ok(Loaded { path: path.to_owned(), source: id, document, diagnostics, is_member: true })
    }

    fn overlaid(
        &mut self,
        mut document: Document,
        path: &Path,
        diagnostics: &mut Diagnostics,
    ) -> Option<Document> {
        let id = read_source(path, self.files, self.sources, diagnostics)?;
        let source = self.sources.get(id);
        let mut found = Diagnostics::default();
        let overlay = parse(id, source, Format::of(source.name(), source.text()), &mut found);
        for diagnostic in found.iter().cloned() {
            let is_empty = diagnostic.code == codes::load::EMPTY;
            diagnostics.push(if is_empty {
                diagnostic.help("add `overlay: 1.0.0` at the top")
            } else {
                diagnostic
            });
        }
        let overlay = overlay?;
        let is_valid = overlay::apply(overlay.root(), &mut document, diagnostics);
        self.applied.push(overlay);
        is_valid.then_some(document)
    }
}

/// Reads the text of one file, without parsing it. Returns `None` and adds an error if that fails.
pub fn read_source(
    path: &Path,
    files: &dyn Files,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Option<SourceId> {
    let mut bytes_left = MAX_BYTES;
    read_bytes(path, files, &mut bytes_left)
        .and_then(|bytes| add_source(path, &bytes, sources, diagnostics))
        .map_err(|failure| diagnostics.push(failure.diagnostic(None)))
        .ok()
}

fn read_bytes(path: &Path, files: &dyn Files, bytes_left: &mut u64) -> Result<Vec<u8>, Failure> {
    let name = path.display().to_string();
    let bytes = files.read(path, *bytes_left).map_err(|error| unreadable(&name, &error))?;
    *bytes_left = bytes_left.saturating_sub(bytes.len() as u64);
    Ok(bytes)
}

fn add_source(
    path: &Path,
    bytes: &[u8],
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) -> Result<SourceId, Failure> {
    let name = path.display().to_string();
    let file = FileText::decode(bytes);
    let invalid = file.invalid_offsets().next();
    let is_marked_json =
        bytes.starts_with("\u{feff}".as_bytes()) && Format::of(&name, &file.text) == Format::Json;
    let id = sources.add(name.clone(), file.text);

    if let Some(offset) = invalid {
        return Err(Failure {
            code: codes::load::ENCODING,
            message: format!("`{name}` is not encoded as UTF-8"),
            help: "save the file as UTF-8",
            place: Some(Span::at(id, offset)),
        });
    }
    if is_marked_json {
        let message = "the document begins with a byte order mark";
        diagnostics.push(
            Diagnostic::warning(codes::load::BYTE_ORDER_MARK, message)
                .at(Span::at(id, 0), "not allowed in JSON")
                .help("save the file as UTF-8 without a byte order mark"),
        );
    }
    Ok(id)
}

fn is_json_or_yaml(path: &Path) -> bool {
    let extension = path.extension().unwrap_or_default();
    ["json", "yaml", "yml"].iter().any(|known| extension.eq_ignore_ascii_case(known))
}

/// All files that the document refers to. Text in examples that looks like a reference is included.
fn named_files(document: &Document, path: &Path) -> Vec<PathBuf> {
    let references = document.nodes().filter(|node| is_reference(*node));
    let mut files: Vec<&str> = references
        .filter_map(|node| match Reference::parse(node.as_str()?).base {
            Base::File(file) => Some(file),
            Base::Same | Base::Remote(_) => None,
        })
        .collect();
    files.dedup();
    files.into_iter().map(|file| join(path, file)).collect()
}

fn unreadable(name: &str, error: &io::Error) -> Failure {
    let (code, message, help) = match error.kind() {
        ErrorKind::NotFound => (
            codes::load::FILE,
            format!("file `{name}` does not exist"),
            "paths are relative to the directory of the file that contains the reference",
        ),
        ErrorKind::IsADirectory => (
            codes::load::FILE,
            format!("`{name}` is a directory"),
            "refer to a file in this directory",
        ),
        ErrorKind::FileTooLarge => (
            codes::load::LIMIT,
            format!(
                "the documents exceed {} MiB in total after loading `{name}`",
                MAX_BYTES / 1024 / 1024
            ),
            "split it into smaller contracts",
        ),
        _ => (
            codes::load::FILE,
            format!("failed to read `{name}`: {error}"),
            "check that it's a file and that you have permission to read it",
        ),
    };
    Failure { code, message, help, place: None }
}
