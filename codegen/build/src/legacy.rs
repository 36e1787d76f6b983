//! The ways of calling the generator that came before [`Build`]. They only translate their
//! arguments.

use std::path::{Path, PathBuf};

use counterpart_document::load::Files;
use counterpart_emit::{Enums, Layout, Sides};

use crate::build::Build;
use crate::document::dialect::Dialect;
use crate::document::{DocumentInput, LoadedDocument};
use crate::language::Language;
use crate::output::reserved_names::{SUFFIX, module_name};
use crate::product::{Product, Stage};
use crate::project::Project;
use crate::versions::directory::published_versions;
use crate::{drift, extern_schemas};

/// Input and options of [`generate`].
#[derive(Debug, Clone)]
pub struct Settings {
    /// The root document.
    pub document: PathBuf,
    /// Name of the document in the headers of generated files.
    pub shown: String,
    /// Name of the contract, in kebab case.
    pub name: String,
    /// Replaces `info.version`.
    pub version: Option<String>,
    /// Root documents of the published versions, oldest first: see
    /// [`published_versions`](crate::published_versions).
    pub published: Vec<PathBuf>,
    /// A whole crate, or only its modules.
    pub layout: Layout,
    /// A client, a server, or both.
    pub sides: Sides,
    /// The treatment of values that enumerations do not list.
    pub enums: Enums,
    /// The command to run again after a change, for headers and messages: `counterpart generate`.
    pub command: String,
}

impl Settings {
    /// Settings that generate modules for both sides of a document, which are named after its file.
    /// Versions that are published next to the document are found.
    pub fn new(document: impl Into<PathBuf>) -> Self {
        let document = document.into();
        Self {
            shown: document.display().to_string(),
            name: document
                .file_stem()
                .map_or_else(|| "api".into(), |stem| stem.to_string_lossy().into_owned()),
            version: None,
            published: published_versions(&document),
            document,
            layout: Layout::Modules,
            sides: Sides::Both,
            enums: Enums::Closed,
            command: "counterpart-build".to_owned(),
        }
    }
}

/// Generates code from an OpenAPI document, without writing it. `progress` is called at the start
/// of each stage.
///
/// Its successor is `Build::new(path)`, with its methods and `generate`.
pub fn generate(settings: &Settings, progress: &mut dyn FnMut(Stage)) -> Product {
    Language::OpenApi.run(&build(settings), progress).into_product()
}

/// Generates a client with progenitor's interface instead of Counterpart's own: see
/// [`Build::progenitor`].
///
/// Its successor is `Build::new(path)`, with its methods and `generate`.
#[cfg(feature = "progenitor")]
pub fn generate_progenitor_client(
    settings: &Settings,
    style: crate::InterfaceStyle,
    progress: &mut dyn FnMut(Stage),
) -> Product {
    Language::OpenApi.run(&build(settings).progenitor(style), progress).into_product()
}

/// Generates a crate for gRPC from a contract in protocol buffers, without writing it. `command` is
/// the one to run again after a change, for the headers of files.
///
/// Its successor is `Build::from(&project)`, with `generate`.
pub fn generate_proto(project: &Project, command: &str) -> Product {
    let build = Build::from(project).shown(format!("contracts/{}", project.name)).command(command);
    Language::Proto.run(&build, &mut |_| ()).into_product()
}

/// Generates modules from a contract into `OUT_DIR`.
///
/// Its successor is `Build::new(path).compile()`.
pub fn compile(document: impl AsRef<Path>) {
    Build::new(document).compile();
}

impl LoadedDocument {
    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read(path: &Path, overlays: &[PathBuf], files: &dyn Files) -> Result<Self, String> {
        Self::read_with_includes(path, &[], overlays, files)
    }

    /// Its successor is `open`, with a path or a `DocumentInput`.
    #[doc(hidden)]
    pub fn read_with_includes(
        path: &Path,
        includes: &[PathBuf],
        overlays: &[PathBuf],
        files: &dyn Files,
    ) -> Result<Self, String> {
        Self::open(DocumentInput::new(path).includes(includes).overlays(overlays), files)
    }
}

fn build(settings: &Settings) -> Build {
    let Settings { document, shown, name, version, published, layout, sides, enums, command } =
        settings.clone();
    let build = Build::new(document).shown(shown).name(name).published(published).layout(layout);
    Build { version, ..build.sides(sides).enums(enums).command(command) }
}

/// The modules that lead to a file, from its path without the extension. They are `server` and
/// `aux` both for `server/aux` and for `server/aux-module/mod`.
#[must_use]
pub fn module_names(path: &str) -> Vec<&str> {
    let moved = path.strip_suffix("/mod").filter(|folder| folder.ends_with(SUFFIX));
    moved.unwrap_or(path).split('/').map(module_name).collect()
}

impl Build {
    /// Its successor is `drift_note`, which doesn't have to regenerate the crates that lend types.
    #[doc(hidden)]
    pub fn changes_since_generated(&self, folder: &Path, product: &Product) -> String {
        // The dialect only affects error messages, and generation has already succeeded.
        let find =
            |contract| extern_schemas::find(self, (contract, Dialect::Swagger), product).ok();
        let settings = product.contract.as_ref().and_then(find).map(|(settings, _)| settings);
        self.drift_note_for(&drift::Crate { folder, product, settings: settings.as_ref() })
    }
}
