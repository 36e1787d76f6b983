//! Types that a contract borrows from the crate of another contract, such as an upstream's client.
//!
//! Unlike a [crate of schemas](super::shared), that crate has shaped its types for its own
//! operations. So the generator derives them from the crate's options, and compares them with the
//! types that it would otherwise declare:
//!
//! 1. If the two contracts see different schemas, that's an error.
//! 2. If the other crate has no type that fits our use of a schema, we declare our own. For
//!    example, it may only have a request type, which would send a `writeOnly` password back.
//! 3. All other types are re-exported.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use counterpart_model::{Contract, Definition, Import, OneWay, Shape, TypeId, Types};

use super::comparison::{Comparison, Pair, Purpose};
use super::imports::refused_choices;
use super::shared::{SharedTypes, with_shared};
use crate::arrange::arranged;
use crate::options::{Options, Undeclared};
use crate::print::Sheet;
use crate::print::literal::string;
use crate::types::is_alias;

/// The constant by which a crate tells the compiler that it keeps undeclared properties.
const KEEPS: &str = "KEEPS_UNDECLARED_PROPERTIES";

/// A crate that is generated from another contract.
#[derive(Debug)]
pub struct Lender<'c> {
    /// The root of its generated modules: `::bundles`.
    pub module: &'c str,
    pub contract: &'c Contract,
    pub options: &'c Options,
    /// For the named schemas of the borrowing contract, the same schema in
    /// [`contract`](Self::contract).
    pub schemas: BTreeMap<TypeId, TypeId>,
}

/// The reason why a contract can't take types from a [`Lender`].
#[derive(Debug)]
pub enum BorrowError {
    /// A message for each schema that differs between the two contracts.
    Different(Vec<String>),
    /// The names of the structs through which a server would pass on undeclared properties.
    KeepsUndeclared(Vec<String>),
}

/// Adds the types that a contract can take from `lender` to [`Options::shared`]. Returns the names
/// of the types that it has to declare itself, although the lender knows their schemas.
///
/// # Errors
///
/// Fails if the schemas differ, or if a server would take a struct with undeclared properties.
pub fn borrow_types(
    contract: &Contract,
    options: &mut Options,
    lender: &Lender<'_>,
) -> Result<Vec<String>, BorrowError> {
    let theirs = arranged(lender.contract, lender.options).types;
    let their_ids = ids_by_name(&theirs);
    for (own, other) in same_schemas(&contract.types, lender).map_err(BorrowError::Different)? {
        // A shared type keeps its discriminator, as theirs does if it's also used outside a union.
        let lowered = lender.contract.types.get(other);
        let arranged = their_ids.get(lowered.name.rust.as_str()).map(|id| theirs.get(*id));
        if !arranged.is_some_and(|arranged| has_lost_discriminator(lowered, arranged)) {
            options.shared.borrowed.insert(own);
        }
    }
    options.shared.lenders.insert(lender.module.to_owned());
    let marked = with_shared(contract, options);
    let refused = refused_choices(&marked.types, options);
    if !refused.is_empty() {
        return Err(BorrowError::Different(refused));
    }

    let ours = arranged(contract, options).types;
    let our_ids = ids_by_name(&ours);
    let our_requests = marked.types.request_types();
    let their_requests = with_shared(lender.contract, lender.options).types.request_types();
    let mut candidates = Vec::new();
    for (own, other) in &lender.schemas {
        let own = directions(&contract.types, *own, &our_requests, &our_ids);
        let other = directions(&lender.contract.types, *other, &their_requests, &their_ids);
        for own in own {
            candidates.extend(other.iter().map(|other| (own, *other)));
        }
    }

    // The code that waits for long-running work reads the fields of responses.
    let reads_fields = contract.operations.iter().any(|one| one.policy.long_running.is_some());
    let purpose = |own: &Definition| {
        if own.direction.request || reads_fields { Purpose::Exact } else { Purpose::Response }
    };
    let imports = &mut options.shared.imports;
    let mut keeping = BTreeSet::new();
    for (own, other) in fitting(&ours, &theirs, candidates.clone(), purpose) {
        let Definition { name, choices, .. } = theirs.get(other);
        let import = Import {
            module: lender.module.to_owned(),
            name: name.rust.clone(),
            fingerprint: 0,
            is_borrowed: true,
            keeps_undeclared: choices.undeclared_field.is_some()
                || choices.import.as_ref().is_some_and(|import| import.keeps_undeclared),
        };
        let import = imports.entry(ours.get(own).name.rust.clone()).or_insert(import);
        keeping.extend(import.keeps_undeclared.then(|| import.name.clone()));
    }
    if options.sides.server() && !keeping.is_empty() {
        return Err(BorrowError::KeepsUndeclared(keeping.into_iter().collect()));
    }

    let named = candidates.iter().map(|(own, _)| ours.get(*own));
    let local = named.filter(|own| !is_alias(own) && !imports.contains_key(&own.name.rust));
    let local: BTreeSet<String> = local.map(|own| own.name.rust.clone()).collect();
    Ok(local.into_iter().collect())
}

impl SharedTypes {
    /// Returns those of our lowered schemas that differ from their counterpart, at any depth.
    pub fn differing_schemas(
        ours: &Contract,
        theirs: &Contract,
        schemas: &BTreeMap<TypeId, TypeId>,
    ) -> BTreeSet<TypeId> {
        let mut comparison = Comparison::new(&ours.types, &theirs.types);
        let pairs = schemas.iter().map(|(own, other)| (*own, *other));
        pairs
            .filter(|pair| comparison.compare(*pair, Purpose::Schema).is_err())
            .map(|(own, _)| own)
            .collect()
    }
}

/// Pairs the lowered definitions of the lender's schemas, including inline ones.
fn same_schemas(ours: &Types, lender: &Lender<'_>) -> Result<Vec<Pair>, Vec<String>> {
    let mut comparison = Comparison::new(ours, &lender.contract.types);
    let mut same = Vec::new();
    let mut different = BTreeSet::new();
    for (own, other) in &lender.schemas {
        match comparison.compare((*own, *other), Purpose::Schema) {
            Ok(pairs) => same.extend(pairs),
            Err(pair) => _ = different.insert(pair),
        }
    }
    if different.is_empty() {
        return Ok(same);
    }

    let message = |pair: Pair| {
        let name = &ours.get(pair.0).name.rust;
        let property = comparison.differing_property(pair);
        let place = property.map(|name| format!(", in the `{}` property", name.escape_debug()));
        format!("`{name}` is different in `{}`{}", lender.module, place.unwrap_or_default())
    };
    Err(different.into_iter().map(message).collect())
}

fn has_lost_discriminator(lowered: &Definition, arranged: &Definition) -> bool {
    let (Shape::Object(lowered), Shape::Object(arranged)) = (&lowered.shape, &arranged.shape)
    else {
        return false;
    };
    // The only other properties that the arrangement removes are `readOnly` or `writeOnly`.
    lowered.members.iter().any(|member| {
        !member.read_only
            && !matches!(member.one_way, Some(OneWay::WriteOnly { .. }))
            && arranged.members.iter().all(|kept| kept.name != member.name)
    })
}

/// Ids change when types are arranged, and names don't.
fn ids_by_name(types: &Types) -> BTreeMap<&str, TypeId> {
    types.iter().map(|(id, definition)| (definition.name.rust.as_str(), id)).collect()
}

/// The arranged types of a lowered definition: its own, and the one for requests if there is one.
fn directions(
    lowered: &Types,
    id: TypeId,
    requests: &BTreeMap<TypeId, String>,
    arranged: &BTreeMap<&str, TypeId>,
) -> Vec<TypeId> {
    let names = std::iter::once(&lowered.get(id).name.rust).chain(requests.get(&id));
    names.filter_map(|name| arranged.get(name.as_str()).copied()).collect()
}

/// Returns the candidates that fit, and the parts of those that fit too. A part is compared again
/// for its own purpose, because requests may contain it elsewhere.
fn fitting(
    ours: &Types,
    theirs: &Types,
    candidates: Vec<Pair>,
    purpose: impl Fn(&Definition) -> Purpose,
) -> Vec<Pair> {
    let mut comparison = Comparison::new(ours, theirs);
    let mut waiting = VecDeque::from(candidates);
    let mut seen = BTreeSet::new();
    let mut found = Vec::new();
    while let Some(pair) = waiting.pop_front() {
        let own = ours.get(pair.0);
        if seen.insert(pair)
            && let Ok(parts) = comparison.compare(pair, purpose(own))
        {
            waiting.extend(parts);
            found.extend((!is_alias(own)).then_some(pair));
        }
    }
    found
}

/// Prints the root items that stop a server from compiling against a crate that keeps undeclared
/// properties. `generate` refuses that too, but the lender can be regenerated by itself.
pub(crate) fn print_undeclared_guard(options: &Options, sheet: &mut Sheet) {
    if options.undeclared == Undeclared::KeptEverywhere {
        sheet.blank();
        sheet.line("#[doc(hidden)]");
        sheet.line("#[allow(dead_code, unreachable_pub, reason = \"only other crates read it\")]");
        sheet.line(format!("pub const {KEEPS}: bool = true;"));
    }

    for module in options.shared.lenders.iter().filter(|_| options.sides.server()) {
        let message = format!(
            "a server cannot use the types of `{module}`, which keep undeclared properties; \
             set `keep-undeclared-properties = false` in that crate"
        );
        sheet.blank();
        sheet.line("// The glob import shadows this constant if the other crate declares it.");
        sheet.line(
            "#[allow(dead_code, unused_imports, clippy::wildcard_imports, reason = \"see above\")]",
        );
        sheet.open("const _: () = {");
        sheet.line(format!("const {KEEPS}: bool = false;"));
        sheet.open("{");
        sheet.line(format!("use {module}::*;"));
        sheet.open("assert!(");
        sheet.line(format!("!{KEEPS},"));
        sheet.line(string(&message));
        sheet.close(");");
        sheet.close("}");
        sheet.close("};");

        // By default, only some structs keep them.
        let imports = options.shared.imports.values().filter(|import| import.module == *module);
        let names: BTreeSet<String> =
            imports.map(|import| format!("{module}::types::{}", import.name)).collect();
        if !names.is_empty() {
            let arguments: Vec<String> = std::iter::once(string(&message)).chain(names).collect();
            sheet.list("counterpart::without_undeclared! {", &arguments, "}");
        }
    }
}
