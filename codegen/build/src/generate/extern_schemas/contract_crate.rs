//! Crates of other contracts whose types a contract borrows, such as an upstream's client.
//!
//! Such a crate's types depend on all of its options, so it's generated again in memory, and the
//! emitter compares the two models.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use counterpart_emit::{BorrowError, File, Options, Sides};
use counterpart_model::{Contract, Shape, TypeId};

use super::{Place, named_schemas, note_on_local_types, real_path, tolerance, unfit};
use crate::config;
use crate::product::Generation;
use crate::read::Language;
use crate::read::dialect::Dialect;
use crate::settings::Settings;
use crate::settings::extern_schemas::{ExternCrate, KEY};
use crate::settings::undeclared_properties::KEY as KEEP;

/// Another contract's crate, as its options generate it.
pub(super) struct Lender<'b> {
    module: &'b str,
    settings: Settings,
    contract: Contract,
    options: Options,
    dialect: Dialect,
    schemas: BTreeMap<Place, TypeId>,
}

impl<'b> Lender<'b> {
    /// Reads the crate of an entry in `[extern-schemas]`. Returns `None` for a types-only crate,
    /// and for one whose options are unknown.
    pub(super) fn read(
        borrower: &Settings,
        file: &Path,
        module: &'b str,
    ) -> Result<Option<Self>, String> {
        let (settings, directory) = match borrower.extern_crates.get(module) {
            Some(ExternCrate::Settings(settings)) => (Some(Settings::clone(settings)), None),
            Some(ExternCrate::Directory(path)) => {
                (config::settings_in(path)?, Some(real_path(path)))
            }
            None => (None, None),
        };
        let Some(mut settings) = settings.filter(|settings| !settings.only_types) else {
            return Ok(None);
        };
        check_options(borrower, &settings, module)?;
        if directory.as_ref().is_some_and(|path| borrower.borrowers.contains(path)) {
            return Err(format!("`{module}` borrows its own types through `{KEY}`"));
        }
        settings.borrowers = borrower.borrowers.iter().chain(&directory).cloned().collect();
        settings.regenerated_workspace.clone_from(&borrower.regenerated_workspace);

        let failure = |cause: &str| format!("failed to generate `{module}` in `{KEY}`\n{cause}");
        let lender = crate::Build { settings };
        let generation = lender.generate(&mut |_| ()).map_err(|error| failure(&error.0))?;
        let settings = lender.settings;
        let Generation { mut product, facts, details, .. } = generation;
        let emitted = product.contract.take().zip(details.options);
        let Some((contract, options)) = emitted.filter(|_| !product.has_errors()) else {
            let text = product.diagnostics_text();
            return Err(failure(text.trim_end()));
        };
        if !product.documents.iter().any(|document| real_path(document) == real_path(file)) {
            return Err(format!(
                "`{module}` is generated from `{}`, not from `{}`; use the same file in `{KEY}` \
                 and in each `$ref`",
                real_path(settings.first_input()).display(),
                real_path(file).display()
            ));
        }
        if let Some(directory) = &directory {
            check_current(borrower, directory, &product.files, module)?;
        }

        let dialect = facts.dialect.ok_or_else(|| failure("the document has no version"))?;
        let schemas = named_schemas(&contract, &product.sources);
        Ok(Some(Self { module, settings, contract, options, dialect, schemas }))
    }

    /// Adds the types for these schemas to `options`. Returns a note about those that the borrower
    /// declares itself.
    pub(super) fn lend(
        &self,
        borrower: &Settings,
        (contract, dialect): (&Contract, Dialect),
        places: &[(&Place, TypeId)],
        options: &mut Options,
    ) -> Result<Option<String>, String> {
        let module = self.module;
        // Conversion moves the lender's `definitions`, but not ours, so their places differ.
        let is_moved = self.dialect == Dialect::Swagger && dialect != Dialect::Swagger;
        let mut schemas = BTreeMap::new();
        let mut local = Vec::new();
        for (place, id) in places {
            let own = contract.types.get(*id);
            match (self.schemas.get(place), &own.shape) {
                (Some(other), _) => _ = schemas.insert(*id, *other),
                (None, Shape::Alias(_)) => {}
                // A cursor's schema, for example, has no type of its own in the other crate.
                (None, Shape::Newtype(_)) if !is_moved => {}
                (None, _) => local.push(own.name.rust.clone()),
            }
        }
        let (ours, theirs) = ((borrower, contract), (&self.settings, &self.contract));
        local.extend(tolerance::remove_reconciled(ours, theirs, places, &mut schemas));

        let lender = counterpart_emit::Lender {
            module,
            contract: &self.contract,
            options: &self.options,
            schemas,
        };
        let declared = counterpart_emit::borrow_types(contract, options, &lender);
        local.extend(declared.map_err(|error| match error {
            BorrowError::Different(messages) => messages.join("\n") + &self.help(dialect),
            BorrowError::KeepsUndeclared(names) => {
                passes_undeclared(&format!("`{}` from `{module}`", names.join("`, `")))
            }
        })?);
        let reason = if is_moved {
            format!(
                "`{module}` is generated from Swagger 2.0, whose `definitions` only a Swagger 2.0 \
                 contract can reuse; to reuse them, copy that crate's `openapi.json`, and use the \
                 copy as its `document`, in `{KEY}` and in each `$ref`"
            )
        } else {
            unfit(module)
        };
        Ok(note_on_local_types(&local, &reason))
    }

    pub(super) fn has_schema(&self, place: &Place) -> bool {
        self.schemas.contains_key(place)
    }

    fn help(&self, of_borrower: Dialect) -> String {
        let module = self.module;
        let own = self.dialect;
        if own == of_borrower {
            format!(
                "\n  help: give both crates the same `words`, and the same `formats` entries for \
                 this schema's formats; if an overlay of `{module}` changes the schema, make that \
                 change in the document instead"
            )
        } else {
            format!(
                "\n  help: `{module}` reads its schemas as {own}, but this contract reads them as \
                 {of_borrower}; use the same version in both documents"
            )
        }
    }
}

fn check_options(borrower: &Settings, lender: &Settings, module: &str) -> Result<(), String> {
    if lender.language()? != Language::OpenApi || lender.is_for_progenitor() {
        Err(format!(
            "`{module}` in `{KEY}` has no types to reuse; only crates that are generated from \
             OpenAPI without `client = \"progenitor\"` do"
        ))
    } else if lender.keeps_all_undeclared() && borrower.sides != Sides::Client {
        Err(passes_undeclared(&format!("the types of `{module}`")))
    } else if lender.keeps_all_undeclared() != borrower.keeps_all_undeclared() {
        Err(format!("only one of this crate and `{module}` sets `{KEEP} = true`; set it in both"))
    } else {
        Ok(())
    }
}

/// The error for a server that would use `types`, which keep undeclared properties.
fn passes_undeclared(types: &str) -> String {
    format!(
        "a server cannot use {types}, because undeclared properties would pass between its callers \
         and the upstream\n  help: set `{KEEP} = false` in that crate, or remove the crate from \
         `{KEY}`"
    )
}

/// The comparison is of no use if the compiler will see other types, with other checks.
fn check_current(
    borrower: &Settings,
    directory: &Path,
    files: &[File],
    module: &str,
) -> Result<(), String> {
    if borrower.regenerated_workspace.as_ref().is_some_and(|root| directory.starts_with(root)) {
        return Ok(());
    }

    let is_current = |file: &File| {
        let stored = fs::read_to_string(directory.join(&file.path));
        stored.is_ok_and(|stored| stored.lines().eq(file.text.lines()))
    };
    if files.iter().filter(|file| file.path.starts_with("src/types")).all(is_current) {
        return Ok(());
    }
    Err(format!(
        "the types of `{module}` are out of date; run `counterpart generate` in `{}` first",
        directory.display()
    ))
}
