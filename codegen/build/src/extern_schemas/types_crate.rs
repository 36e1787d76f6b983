//! Types-only crates, which are generated from a schema file.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::{self, Style};
use counterpart_emit::{File, Layout};
use counterpart_model::{Contract, TypeId};

use super::{Place, named_schemas, real_path, unreferenced};
use crate::build::Build;
use crate::document::dialect::Dialect;
use crate::language::Language;
use crate::options::extern_schemas::{ExternCrate, KEY};
use crate::output::manifest_text::ManifestText;
use crate::product::Product;

/// A file of schemas, as its crate has it if that is generated with the options of the contract.
pub(super) struct SchemaFile<'b> {
    pub(super) path: PathBuf,
    pub(super) module: &'b str,
    pub(super) build: Build,
    pub(super) contract: Contract,
    dialect: Option<Dialect>,
    has_operations: bool,
    pub(super) schemas: BTreeMap<Place, TypeId>,
}

impl<'b> SchemaFile<'b> {
    pub(super) fn read(
        build: &Build,
        path: &Path,
        module: &'b str,
        user: &Product,
    ) -> Result<Self, String> {
        if build.keeps_undeclared {
            return Err(format!(
                "`{}` has no effect on the types of `{module}`, which is a types-only crate; \
                 remove the key, or remove the crate from `{KEY}`",
                crate::options::undeclared_properties::KEY
            ));
        }

        let mut of_file = Build::new(path).only_types();
        of_file.own.formats.clone_from(&build.own.formats);
        of_file.naming.words.clone_from(&build.naming.words);
        // If the crate's own setting is unknown, the compiler checks that it's the same.
        of_file.merges_files = build.extern_options(module).as_ref().unwrap_or(build).merges_files;
        let generation = Language::OpenApi.run(&of_file, &mut |_| ());
        let dialect = generation.dialect;
        let product = generation.into_product();
        let has_errors = product.has_errors();
        let Product { contract, sources, diagnostics, documents, declared, .. } = product;
        let Some(contract) = contract.filter(|_| !has_errors) else {
            let text = render::text(&diagnostics, &sources, Style::Plain);
            return Err(format!("`{}` in `{KEY}` has errors\n{}", path.display(), text.trim_end()));
        };
        let referred: Vec<PathBuf> =
            user.documents.iter().map(|document| real_path(document)).collect();
        if !documents.iter().any(|document| referred.contains(&real_path(document))) {
            return Err(unreferenced(path));
        }
        Ok(Self {
            path: real_path(path),
            module,
            build: of_file,
            dialect,
            has_operations: declared > 0,
            schemas: named_schemas(&contract, &sources),
            contract,
        })
    }

    /// Explains the compile error that follows if the crate turns out to be a client or a server.
    pub(super) fn note_on_unknown_crate(&self, build: &Build) -> Option<String> {
        let is_unknown = match build.extern_crates.get(self.module) {
            Some(ExternCrate::Directory(path)) if self.has_operations && !path.exists() => {
                return Some(format!(
                    "there's no crate for `{}` at `{}`; a dependency's `path` is relative to \
                     `counterpart.toml`",
                    self.module,
                    path.display()
                ));
            }
            Some(ExternCrate::Directory(path)) => !path.join(crate::config::FILE).exists(),
            Some(ExternCrate::Build(_)) => false,
            None => build.layout != Layout::Modules,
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
