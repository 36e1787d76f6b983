//! Types-only crates, which are generated from a schema file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render;
use counterpart_emit::{File, Layout};
use counterpart_model::{Contract, TypeId};

use super::{Place, named_schemas, real_path, unreferenced};
use crate::generate::manifest::text::ManifestText;
use crate::read::dialect::Dialect;
use crate::read::{Language, Model, Reading, Subject, read};
use crate::settings::Settings;
use crate::settings::extern_schemas::{ExternCrate, KEY};
use crate::versions::history::History;

/// A file of schemas, as its crate has it if that is generated with the options of the contract.
pub(super) struct SchemaFile<'b> {
    pub(super) path: PathBuf,
    pub(super) module: &'b str,
    pub(super) settings: Settings,
    pub(super) contract: Contract,
    dialect: Option<Dialect>,
    has_operations: bool,
    pub(super) schemas: BTreeMap<Place, TypeId>,
}

impl<'b> SchemaFile<'b> {
    pub(super) fn read(
        settings: &Settings,
        path: &Path,
        module: &'b str,
        user: &Reading,
    ) -> Result<Self, String> {
        if settings.keeps_all_undeclared() {
            return Err(format!(
                "`{}` has no effect on the types of `{module}`, which is a types-only crate; \
                 remove the key, or remove the crate from `{KEY}`",
                crate::settings::undeclared_properties::KEY
            ));
        }

        let mut of_file = Settings { only_types: true, ..Settings::new(path) };
        of_file.own.formats.clone_from(&settings.own.formats);
        of_file.naming.words.clone_from(&settings.naming.words);
        let mut reading = read(&of_file, Language::OpenApi, Subject::Current, &mut |_| ());
        // The published versions decide the types' names.
        History::read(&of_file, &mut reading);
        let model = reading.model.take().filter(|_| !reading.has_errors());
        let Some(Model::OpenApi(document)) = model else {
            let text = reading.diagnostics_text();
            return Err(format!("`{}` in `{KEY}` has errors\n{}", path.display(), text.trim_end()));
        };
        let referred: Vec<PathBuf> =
            user.documents.iter().map(|document| real_path(document)).collect();
        if !reading.documents.iter().any(|document| referred.contains(&real_path(document))) {
            return Err(unreferenced(path));
        }
        Ok(Self {
            path: real_path(path),
            module,
            settings: of_file,
            dialect: reading.facts.dialect,
            has_operations: reading.facts.declared > 0,
            schemas: named_schemas(&document.contract, &reading.sources),
            contract: document.contract,
        })
    }

    /// Explains the compile error that follows if the crate turns out to be a client or a server.
    pub(super) fn note_on_unknown_crate(&self, settings: &Settings) -> Option<String> {
        let is_unknown = match settings.extern_crates.get(self.module) {
            Some(ExternCrate::Directory(path)) if self.has_operations && !path.exists() => {
                return Some(format!(
                    "there's no crate for `{}` at `{}`; a dependency's `path` is relative to \
                     `counterpart.toml`",
                    self.module,
                    path.display()
                ));
            }
            Some(ExternCrate::Directory(path)) => !path.join(crate::config::FILE).exists(),
            Some(ExternCrate::Settings(_)) => false,
            None => settings.layout != Layout::Modules,
        };
        (is_unknown && self.has_operations).then(|| {
            format!(
                "`{}` in `{KEY}` must be a types-only crate, or the build won't find its \
                 `fingerprints` module; to reuse the types of a client or server crate, make it a \
                 `path` dependency with a `counterpart.toml`",
                self.module
            )
        })
    }

    /// A contract reads the schemas that it refers to in its own version of OpenAPI.
    pub(super) fn advice_on_dialect(&self, of_contract: Dialect) -> Option<String> {
        let own = self.dialect.filter(|own| *own != of_contract)?;
        // Swagger 2.0 keeps its schemas elsewhere, so another first line isn't enough.
        let advice = if own == Dialect::Swagger {
            "use the same version in both documents".to_owned()
        } else {
            let line = of_contract.declaration();
            format!("add `{line}` at the top of that file and regenerate its crate")
        };
        Some(format!(
            "`{}` reads `{}` as {own}, but this contract reads it as {of_contract}; {advice}",
            self.module,
            self.path.file_name().unwrap_or_default().display(),
        ))
    }

    pub(super) fn schema(&self, place: &Place, of_contract: Dialect) -> Result<TypeId, String> {
        self.schemas.get(place).copied().ok_or_else(|| {
            if self.dialect == Some(Dialect::Swagger)
                && let Some(advice) = self.advice_on_dialect(of_contract)
            {
                return advice;
            }
            format!(
                "`{}` has no type for `#{}` in `{}`; move the schema next to that file's other \
                 schemas",
                self.module,
                render::escape(&place.pointer),
                place.file.display()
            )
        })
    }
}

/// A crate of types enables no side of the runtime, so that a client that uses it does not compile
/// a server.
pub(crate) fn remove_default_features(files: &mut [File]) {
    let Some(file) = files.iter_mut().find(|file| file.path == "Cargo.toml") else { return };
    let mut manifest = ManifestText::new(&file.text);
    manifest
        .lines_mut("features")
        .retain(|line| line.starts_with('[') || line.starts_with("serde = "));
    file.text = manifest.text();
}
