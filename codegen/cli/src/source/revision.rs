//! The generated crates of a git revision, for `diff --workspace`.

use std::path::{Path, PathBuf};

use counterpart_build::config::{Config, Contract, Inputs, Owner, Paths};
use counterpart_build::{Language, Product};

use super::git::Export;
use super::owners::Owners;
use super::{Command, Gap, Location, Source, TemporaryCopy, Versions, new_folder, with_prefix};
use crate::arguments::Format;

/// The copy of its document that a crate from OpenAPI contains.
const GENERATED: &str = "openapi.json";

/// The reason why a crate has no old contract.
pub(crate) enum Failure {
    /// Its options name none.
    Invalid(String),
    Unavailable(Gap),
}

/// A crate's folder in the working tree, and its options at a revision or why they're unreadable.
type StoredCrate = (PathBuf, Result<Config, String>);

pub(crate) struct Revision {
    pub(crate) name: String,
    export: Export,
}

impl Revision {
    pub(crate) fn open(name: &str) -> Result<Self, String> {
        Ok(Self { name: name.to_owned(), export: Export::new(name, new_folder()?)? })
    }

    /// Returns every crate in the repository.
    pub(crate) fn crates(&self) -> Result<Vec<StoredCrate>, String> {
        let prefix = format!("{}:", self.name);
        let read = |(folder, copy): (PathBuf, PathBuf)| {
            let options = Config::read(&copy).map_err(|error| {
                with_prefix(&String::from(error), self.export.folder.path(), &prefix)
            });
            Some((folder, options.transpose()?))
        };
        Ok(self.export.crates(None)?.into_iter().filter_map(read).collect())
    }

    /// The content of a file, by its path in the working tree.
    pub(crate) fn file(&self, path: &Path) -> Option<Vec<u8>> {
        self.export.content(path)
    }

    /// The contract of one of the [`crates`](Self::crates).
    pub(crate) fn contract(&self, owner: &Owner) -> Result<Source, Failure> {
        let location = location_of(owner);
        let mut source =
            Source::new(location, Owners::given(location)).map_err(Failure::Invalid)?;
        let export = new_folder().and_then(|folder| Export::new(&self.name, folder));
        let export = export.map_err(|error| Failure::Unavailable(Gap::Unfetched(error)))?;
        if let Err(error) = source.copy_files(&export) {
            return Err(Failure::Unavailable(export.gap.take().unwrap_or(Gap::Unfetched(error))));
        }

        // The revision's own options name the overlays, so none of them was added later.
        let overlays = owner.overlays();
        if source.files.overlays.len() < overlays.len()
            && let Some(missing) = overlays.into_iter().find(|path| self.file(path).is_none())
        {
            return Err(Failure::Unavailable(Gap::Uncommitted(missing)));
        }
        Ok(source.with_copy(export, &self.name))
    }

    /// Compares the `openapi.json` of the `old` crate with the one that the `new` crate would get.
    /// Returns `None` unless both have one, and are generated from an OpenAPI document.
    ///
    /// That file differs from its source, so it's never compared with one.
    pub(crate) fn generated_documents(
        &self,
        old: &Owner,
        new: &Owner,
    ) -> Result<Option<Versions>, String> {
        let Some(product) = generate_openapi(new) else { return Ok(None) };
        if product.has_errors() {
            return Err("the new version has errors; run `counterpart generate` to see them".into());
        }
        let document = product.files.into_iter().find(|file| file.path == GENERATED);
        Ok(document.and_then(|file| self.with_old_document(old, new, &file.text)))
    }

    fn with_old_document(&self, old: &Owner, new: &Owner, document: &str) -> Option<Versions> {
        let folder = new_folder().ok()?;
        let path = folder.path().join(GENERATED);
        std::fs::write(&path, document).ok()?;
        let mut source = Source::of_crate(&of_generated_document(new)).ok()?;
        source.files.first = path;
        let prefix = new.folder.join("").display().to_string();
        source.copy = Some(TemporaryCopy { folder, prefix });

        Some(Versions { old: self.contract(&of_generated_document(old)).ok()?, new: source })
    }
}

impl Source {
    /// The contract of a crate in the working tree, as `diff` reads it in the crate's directory.
    pub(crate) fn of_crate(owner: &Owner) -> Result<Self, String> {
        Self::in_working_tree(location_of(owner))
    }
}

/// Returns `None` for a crate that isn't generated from an OpenAPI document.
fn generate_openapi(owner: &Owner) -> Option<Product> {
    let build = owner.for_generation(Contract::of_owner(Inputs::default(), owner)?.build()).ok()?;
    build.language().ok().filter(|language| *language == Language::OpenApi)?;
    // A missing version bump would stop the generation, and so hide the changes.
    Some(build.published(Vec::new()).generate(&mut |_| ()).ok()?.into_product())
}

/// A crate whose contract is the `openapi.json` of `owner`, which has the result of its overlays
/// and its selection.
fn of_generated_document(owner: &Owner) -> Owner {
    let mut options = owner.options.clone();
    options.document = Paths(vec![GENERATED.to_owned()]);
    (options.overlay, options.tag, options.operation) = Default::default();
    Owner::new(&owner.folder, options)
}

fn location_of(owner: &Owner) -> Location<'_> {
    Location { owner: Some(owner), ..Location::new(Command::Diff, Inputs::default(), Format::Text) }
}
