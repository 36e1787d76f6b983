//! Types that several contracts share.
//!
//! One crate is generated from a file of schemas, and the crates of the contracts re-export its
//! types. The generator never reads that crate, which can come from a registry. It derives the
//! declarations that the crate has to have, and the compiler compares their fingerprints:
//!
//! ```text
//! pub use ::common::types::Money;
//! const _: () = assert!(::common::fingerprints::Money == 2_166_136_261, "…");
//! ```

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::references::in_definition;
use counterpart_model::{Contract, Definition, Direction, Import, OneWay, Presence, Shape, TypeId};

use crate::arrange::arrange_for;
use crate::context::layout::Modules;
use crate::context::scope::Scope;
use crate::options::{Enums, File, Options, Sides};
use crate::print::Sheet;
use crate::print::literal::{integer, string};
use crate::types::declare;

/// The types that a contract takes from other crates. [`shared_types`](super::shared_types) finds
/// them.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct SharedTypes {
    /// The named schemas of those crates, in the contract as it was lowered.
    pub(super) schemas: BTreeSet<TypeId>,
    /// The place of each type, by its name in this contract.
    pub(super) imports: BTreeMap<String, Import>,
    /// The crates of other contracts that types are [borrowed](super::borrowed) from.
    pub(super) lenders: BTreeSet<String>,
    /// The lowered definitions that match theirs. Unlike `schemas`, they keep their directions.
    pub(super) borrowed: BTreeSet<TypeId>,
}

impl SharedTypes {
    /// Returns true if `enums` changes the declaration of a type that comes from this module.
    pub fn depends_on_enums(&self, contract: &Contract, module: &str) -> bool {
        let shared = share(contract, self.schemas.iter().copied().collect());
        let arranged = arrange_for(&shared, Sides::Both);
        let mut open = Fingerprints::new(&arranged, Enums::Open);
        let mut closed = Fingerprints::new(&arranged, Enums::Closed);
        arranged.types.iter().any(|(_, definition)| {
            self.imports.get(&definition.name.rust).is_some_and(|one| one.module == module)
                && open.of(definition) != closed.of(definition)
        })
    }
}

/// Returns the contract in which the types that it offers or takes are marked as shared.
pub(crate) fn with_shared<'c>(contract: &'c Contract, options: &Options) -> Cow<'c, Contract> {
    let mut contract = if options.is_schema_crate {
        Cow::Owned(share_all(contract))
    } else if options.shared.schemas.is_empty() {
        Cow::Borrowed(contract)
    } else {
        Cow::Owned(share(contract, options.shared.schemas.iter().copied().collect()))
    };
    for id in &options.shared.borrowed {
        contract.to_mut().types.get_mut(*id).choices.is_shared = true;
    }
    contract
}

pub(super) fn share_all(contract: &Contract) -> Contract {
    share(contract, contract.types.ids().collect())
}

/// Marks definitions and all that they contain. They serve both directions, because any contract
/// can use them in either.
pub(super) fn share(contract: &Contract, mut waiting: Vec<TypeId>) -> Contract {
    let mut contract = contract.clone();
    while let Some(id) = waiting.pop() {
        let definition = contract.types.get_mut(id);
        if std::mem::replace(&mut definition.choices.is_shared, true) {
            continue;
        }
        definition.direction = Direction { request: true, response: true };
        definition.choices.omits_read_only = true;
        definition.choices.is_for_parameters = false;
        if let Shape::Object(object) = &mut definition.shape {
            // Lowering does the same for a type that operations use in both directions.
            for member in &mut object.members {
                if matches!(
                    member.one_way,
                    Some(OneWay::ReadOnly | OneWay::WriteOnly { required: true })
                ) {
                    member.presence = Presence::Optional;
                }
            }
        }
        in_definition(definition, &mut |part| waiting.push(*part));
    }
    contract
}

/// Records in an arranged contract which types other crates declare.
pub(crate) fn with_imports(mut contract: Contract, shared: &SharedTypes) -> Contract {
    let types = contract.types.iter();
    let imports =
        types.filter_map(|(id, definition)| Some((id, shared.imports.get(&definition.name.rust)?)));
    let imports: Vec<(TypeId, &Import)> = imports.collect();
    for (id, import) in imports {
        contract.types.get_mut(id).choices.import = Some(import.clone());
    }
    contract
}

pub(crate) fn print_import(import: &Import, local_name: &str, sheet: &mut Sheet) {
    let Import { module, name, fingerprint, is_borrowed, .. } = import;
    let renaming = if name == local_name { String::new() } else { format!(" as {local_name}") };
    let message = format!(
        "`{name}` is different in `{module}`; generate both from the same schemas, with the same \
         `enums` and `formats`"
    );
    sheet.blank();
    sheet.line("#[allow(unused_imports, reason = \"some types may be unused\")]");
    sheet.line(format!("pub use {module}::types::{name}{renaming};"));
    if *is_borrowed {
        return;
    }
    sheet.line("const _: () = assert!(");
    let fingerprint = integer((*fingerprint).into());
    sheet.line(format!("    {module}::fingerprints::{name} == {fingerprint},"));
    sheet.line(format!("    {}", string(&message)));
    sheet.line(");");
}

/// `fingerprints.rs` of a crate that is generated from a file of schemas.
pub(crate) fn fingerprints_file(contract: &Contract, modules: &Modules<'_>) -> File {
    let lead = "Fingerprints that let dependent crates check that these types match what they \
                expect.";
    let mut sheet = modules.new_sheet(lead);
    sheet.line("#![doc(hidden)]");
    sheet.line("#![allow(non_upper_case_globals, reason = \"constants are named after types\")]");
    sheet.blank();
    let mut fingerprints = Fingerprints::new(contract, modules.options.enums);
    for (_, definition) in contract.types.iter() {
        if let Some(fingerprint) = fingerprints.of(definition) {
            sheet.line(format!(
                "pub const {}: u32 = {};",
                definition.name.rust,
                integer(fingerprint.into())
            ));
        }
    }
    File { path: "fingerprints.rs".to_owned(), text: sheet.finish() }
}

/// Hashes declarations without their documentation. Options only count where they change a
/// declaration, so crates with different options can share the other types.
pub(super) struct Fingerprints<'c> {
    scope: Scope<'c>,
    enums: Enums,
}

impl<'c> Fingerprints<'c> {
    pub(super) fn new(arranged: &'c Contract, enums: Enums) -> Self {
        Self { scope: Scope::within_types(arranged), enums }
    }

    /// Returns `None` for an alias, which each crate declares by itself.
    pub(super) fn of(&mut self, definition: &Definition) -> Option<u32> {
        self.scope.name_patterns_after(&definition.name.rust);
        let declaration = declare(definition, self.enums, &mut self.scope)?;
        // A type with these traits needs them of its parts too.
        let traits = "Eq, Hash";
        let entries = declaration.entries.iter().flatten();
        // The names of patterns depend on the other types of the file, so the checks of values are
        // not a part of it.
        let head = declaration.head.split(" = ").next().unwrap_or_default();
        let parts = [declaration.keyword, traits, head]
            .into_iter()
            .chain(entries.map(|entry| entry.left.as_str()));
        // FNV-1a, because the hashers of the standard library can change between versions of Rust.
        let bytes = parts.flat_map(|part| part.bytes().chain([0]));
        Some(
            bytes.fold(0x811c_9dc5_u32, |hash, byte| {
                (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193)
            }),
        )
    }
}
