//! Crates that are generated from a file of schemas, and contracts that take their types from them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::render::{self, Style};
use counterpart_diagnostic::{SourceId, Sources};
use counterpart_document::load::Workspace;
use counterpart_emit::{Enums, File, Layout, SchemaCrate, SharedTypes, Sides};
use counterpart_model::{Contract, Definition, TypeId};

use crate::build::Build;
use crate::dialect::Dialect;
use crate::language::Language;
use crate::manifest_text::ManifestText;
use crate::product::Product;
use crate::rust_path::{self, Kind};
use crate::usage::{UsageError, without_effect};

const KEY: &str = "extern-schemas";

impl Build {
    /// Generates only the types of a file of schemas, which other contracts can take with
    /// [`extern_schemas`](Self::extern_schemas).
    ///
    /// The file need not be an OpenAPI document. Its schemas are in `components`, `$defs` or
    /// `definitions`, or at its top, or it is one schema.
    #[must_use]
    pub fn only_types(mut self) -> Self {
        self.only_types = true;
        self
    }

    /// Takes the types for the schemas of a file, and for those that they refer to, from the code
    /// that was generated from it with [`only_types`](Self::only_types). `module` is the root of
    /// that code.
    ///
    /// If the two builds differ in an option that changes one of these types, the code does not
    /// compile, and the error names the type.
    ///
    /// ```no_run
    /// use counterpart_build::Build;
    ///
    /// Build::new("common.yaml").only_types().compile();
    /// Build::new("orders.yaml").extern_schemas("common.yaml", "crate::common").compile();
    /// ```
    #[must_use]
    pub fn extern_schemas(mut self, file: impl AsRef<Path>, module: impl Into<String>) -> Self {
        self.extern_schemas.insert(file.as_ref().to_owned(), module.into());
        self
    }
}

pub(crate) fn check_options(build: &Build, language: Language) -> Result<(), UsageError> {
    let flag = if build.only_types { "--only types" } else { KEY };
    if !build.only_types && build.extern_schemas.is_empty() {
        return Ok(());
    } else if language != Language::OpenApi {
        return Err(without_effect(flag, &language));
    } else if build.is_for_progenitor() {
        return Err(without_effect(flag, &"clients with the interface of progenitor"));
    }
    let for_operations = [
        ("--only", build.sides != Sides::Both),
        ("--tag", !build.selection.tags.is_empty()),
        ("--operation", !build.selection.operations.is_empty()),
        ("--tolerant", build.is_tolerant),
        ("idempotent", !build.idempotent.is_empty()),
        ("keep-repeated-ids", build.naming.keep_repeated_ids.is_some()),
        ("[[pages]]", !build.pages.rules.is_empty()),
    ];
    if let Some((flag, _)) = for_operations.iter().find(|(_, is_set)| build.only_types && *is_set) {
        return Err(without_effect(flag, &"a crate that has only types"));
    }
    if build.only_types && !(build.overlays.is_empty() && build.own.schemas.is_empty()) {
        let message = "`--only types` allows neither an overlay nor a type in `[schemas]`, \
                       because the contracts that use the crate would not know of them";
        return Err(UsageError(message.to_owned()));
    }
    build
        .extern_schemas
        .iter()
        .try_for_each(|(file, module)| check_entry(build, file, module).map_err(UsageError))
}

fn check_entry(build: &Build, file: &Path, module: &str) -> Result<(), String> {
    if !file.is_file() {
        return Err(format!("`{}` in `{KEY}` does not exist or is not a file", file.display()));
    }
    let is_modules = build.layout == Layout::Modules;
    let is_absolute = module.starts_with("::") || is_modules && module.starts_with("crate::");
    let path = format!("{module}::types");
    let crates =
        rust_path::crates_of(&path, Kind::Derive).ok().filter(|_| is_absolute).unwrap_or_default();
    let Some(name) = crates.first() else {
        return Err(format!(
            "`{}` in `{KEY}` is not the absolute path of a crate, such as `::common`",
            module.escape_debug()
        ));
    };
    if module == format!("::{name}::types") {
        return Err(format!(
            "`{module}` in `{KEY}` names a module, but `types` is added to the path; write \
             `::{name}`"
        ));
    }
    if is_modules || build.dependencies.keys().any(|known| known.replace('-', "_") == *name) {
        return Ok(());
    }
    Err(format!(
        "the crate `{name}` in `{KEY}` is no dependency of the generated crate; add it to the \
         table `[dependencies]` of `counterpart.toml`, as in `Cargo.toml`"
    ))
}

/// The documents of a contract whose types come from other crates.
pub(crate) fn schema_files(build: &Build, workspace: &Workspace) -> Vec<SourceId> {
    let sources = workspace.documents().map(|document| document.root().source());
    // Names are compared, because a published version has a copy of the file and has to be read in
    // the same way.
    let is_extern =
        |path: &Path| build.extern_schemas.keys().any(|file| file.file_name() == path.file_name());
    sources.filter(|source| workspace.path(*source).is_some_and(is_extern)).collect()
}

/// Finds the types that a contract takes from other crates. `product` has the files of the
/// contract.
pub(crate) fn find(
    build: &Build,
    (contract, dialect): (&Contract, Dialect),
    product: &Product,
    enums: Enums,
) -> Result<SharedTypes, String> {
    if build.extern_schemas.is_empty() {
        return Ok(SharedTypes::default());
    }
    let files = build
        .extern_schemas
        .iter()
        .map(|(path, module)| SchemaFile::read(build, path, module, product));
    let files = files.collect::<Result<Vec<_>, String>>()?;
    let places = named_schemas(contract, &product.sources);
    let mut crates = Vec::new();
    for file in &files {
        let mut schemas = BTreeMap::new();
        for (place, id) in &places {
            // A file that another one refers to can have a crate of its own.
            let owner = files.iter().find(|other| other.path == place.file);
            let owner =
                owner.or_else(|| files.iter().find(|other| other.schemas.contains_key(place)));
            if owner.is_some_and(|owner| std::ptr::eq(owner, file)) {
                schemas.insert(*id, file.schema(place)?);
            }
        }
        crates.push(SchemaCrate { module: file.module, contract: &file.contract, schemas });
    }
    counterpart_emit::shared_types(contract, &crates, &build.settings(), enums).map_err(
        |mut messages| {
            messages.extend(files.iter().filter_map(|file| file.advice_on_dialect(dialect)));
            messages.join("\n")
        },
    )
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

/// A file of schemas, as its crate has it if that is generated with the options of the contract.
struct SchemaFile<'b> {
    path: PathBuf,
    module: &'b str,
    contract: Contract,
    dialect: Option<Dialect>,
    schemas: BTreeMap<Place, TypeId>,
}

impl<'b> SchemaFile<'b> {
    fn read(build: &Build, path: &Path, module: &'b str, user: &Product) -> Result<Self, String> {
        let mut of_file = Build::new(path).only_types().interface(build.interface);
        of_file.own.formats.clone_from(&build.own.formats);
        of_file.naming.words.clone_from(&build.naming.words);
        let generation = Language::OpenApi.run(&of_file, &mut |_| ());
        let dialect = generation.dialect;
        let product = generation.into_product();
        let has_errors = product.has_errors();
        let Product { contract, sources, diagnostics, documents, .. } = product;
        let Some(contract) = contract.filter(|_| !has_errors) else {
            let text = render::text(&diagnostics, &sources, Style::Plain);
            return Err(format!("`{}` in `{KEY}` has errors\n{}", path.display(), text.trim_end()));
        };
        let referred: Vec<PathBuf> =
            user.documents.iter().map(|document| real_path(document)).collect();
        if !documents.iter().any(|document| referred.contains(&real_path(document))) {
            return Err(format!(
                "the contract does not refer to `{}`; remove it from `{KEY}`",
                path.display()
            ));
        }
        Ok(Self {
            path: real_path(path),
            module,
            dialect,
            schemas: named_schemas(&contract, &sources),
            contract,
        })
    }

    /// A contract reads the schemas that it refers to in its own version of OpenAPI.
    fn advice_on_dialect(&self, of_contract: Dialect) -> Option<String> {
        let own = self.dialect.filter(|own| *own != of_contract)?;
        Some(format!(
            "`{}` reads `{}` as {own}, and this contract reads it as {of_contract}; write `{}` at \
             the top of that file, and generate its crate again",
            self.module,
            self.path.file_name().unwrap_or_default().display(),
            of_contract.declaration()
        ))
    }

    fn schema(&self, place: &Place) -> Result<TypeId, String> {
        self.schemas.get(place).copied().ok_or_else(|| {
            format!(
                "`{}` has no type for `#{}` of `{}`; move the schema next to the others of that \
                 file",
                self.module,
                render::escape(&place.pointer),
                place.file.display()
            )
        })
    }
}

/// Identifies a schema across contracts.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Place {
    file: PathBuf,
    pointer: String,
}

fn named_schemas(contract: &Contract, sources: &Sources) -> BTreeMap<Place, TypeId> {
    let place = |definition: &Definition| Place {
        file: real_path(Path::new(sources.get(definition.origin.span.source).name())),
        pointer: definition.origin.pointer.clone(),
    };
    let mut schemas = BTreeMap::new();
    for (id, definition) in contract.types.iter().filter(|(_, definition)| definition.has_name()) {
        // A part of a schema, such as one of its JSON types, has the same place and comes later.
        schemas.entry(place(definition)).or_insert(id);
    }
    schemas
}

fn real_path(path: &Path) -> PathBuf {
    path.canonicalize().unwrap_or_else(|_| path.to_owned())
}
