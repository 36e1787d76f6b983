//! Finds the types of a contract in the crates that are generated from its files of schemas.
//!
//! The same schema can have another name in each, and inline schemas have no name at all. The
//! search therefore starts at the named schemas, and follows the references of both sides in step.

use std::collections::{BTreeMap, BTreeSet};

use counterpart_model::references::in_type;
use counterpart_model::{
    Additional, Contract, Definition, Import, Member, Object, Shape, Type, TypeId, Types,
    UnionVariant,
};

use super::shared::{Fingerprints, SharedTypes, share, share_all};
use crate::arrange::arrange_for;
use crate::custom_types::{annotated, deriving, named};
use crate::options::{Options, Sides};

/// A crate that is generated from a file of schemas.
#[derive(Debug)]
pub struct SchemaCrate<'c> {
    /// The root of its generated modules: `::common`.
    pub module: &'c str,
    /// The model of the file.
    pub contract: &'c Contract,
    /// For the named schemas of a contract that uses the crate, the same schema in
    /// [`contract`](Self::contract).
    pub schemas: BTreeMap<TypeId, TypeId>,
}

/// Finds the types that a contract takes from other crates, for [`Options::shared`].
///
/// # Errors
///
/// A message for each schema that needs another type in this contract than that crate has.
pub fn shared_types(
    contract: &Contract,
    crates: &[SchemaCrate<'_>],
    options: &Options,
) -> Result<SharedTypes, Vec<String>> {
    let schemas: BTreeSet<TypeId> =
        crates.iter().flat_map(|one| one.schemas.keys().copied()).collect();
    let ours = share(contract, schemas.iter().copied().collect());
    let mut messages = refused_choices(&ours.types, options);
    // Shared types are the same for all sides.
    let arranged = arrange_for(&ours, Sides::Both);
    let mut imports = BTreeMap::new();
    for one in crates {
        let theirs = share_all(one.contract);
        let names = paired_names(&ours.types, &theirs.types, &one.schemas);
        let theirs = arrange_for(&theirs, Sides::Both);
        let mut fingerprints = Fingerprints::new(&theirs, options.enums);
        for Pair { own, other, is_same } in pairs(&arranged.types, &theirs.types, &names) {
            if !is_same {
                messages.push(format!(
                    "this contract needs another type for `{}` than `{}` has{}",
                    other.name.rust,
                    one.module,
                    cause(own, other)
                ));
            } else if let Some(fingerprint) = fingerprints.of(other) {
                let import = Import {
                    module: one.module.to_owned(),
                    name: other.name.rust.clone(),
                    fingerprint,
                    is_borrowed: false,
                    keeps_undeclared: false,
                };
                imports.entry(own.name.rust.clone()).or_insert(import);
            }
        }
    }
    let shared = SharedTypes { schemas, imports, ..SharedTypes::default() };
    if messages.is_empty() { Ok(shared) } else { Err(messages) }
}

/// The end of the sentence about two definitions that differ.
fn cause(own: &Definition, other: &Definition) -> String {
    const RULE: &str = "a contract can give a shared schema neither subtypes nor a cursor";

    // Only a union's discriminator can be skipped on one side and have a field on the other.
    let skipped = own.choices.skipped.iter().chain(&other.choices.skipped);
    let mut members = own.members().iter().chain(other.members());
    if let Some(member) = members.find(|one| skipped.clone().any(|name| *name == one.name.wire)) {
        return format!(
            ", because `{}` is a union's discriminator in only one of them; remove its `readOnly`, \
             since callers must send it",
            member.name.wire.escape_debug()
        );
    }

    let (Shape::Object(own), Shape::Object(other)) = (&own.shape, &other.shape) else {
        return format!("; {RULE}");
    };
    let lines = |member: &Member| {
        let mut outline = Outline::default();
        outline.add_member(member);
        outline.lines
    };
    let is_in = |object: &Object, member: &Member| {
        object.members.iter().any(|one| lines(one) == lines(member))
    };
    let mut members = own.members.iter().chain(&other.members);
    match members.find(|member| !is_in(own, member) || !is_in(other, member)) {
        Some(member) => {
            format!(", because the property `{}` differs; {RULE}", member.name.wire.escape_debug())
        }
        None => format!("; {RULE}"),
    }
}

/// The user's types and derives for a shared schema would not reach the crate that declares it.
pub(super) fn refused_choices(types: &Types, options: &Options) -> Vec<String> {
    let replaced = options.schema_types.keys().map(|name| (name, named(types, name)));
    let derived = annotated(options).into_iter().map(|name| (name, deriving(types, name)));
    let shared = replaced
        .chain(derived)
        .filter(|(_, ids)| ids.iter().any(|id| types.get(*id).choices.is_shared));
    shared
        .map(|(name, _)| {
            format!(
                "the type of `{name}` comes from another crate, so `[schemas]` cannot change it"
            )
        })
        .collect()
}

/// The name of each of our types for a named schema with theirs, also for requests. Ids change when
/// types are arranged.
fn paired_names(
    ours: &Types,
    theirs: &Types,
    schemas: &BTreeMap<TypeId, TypeId>,
) -> BTreeMap<String, String> {
    let our_requests = ours.request_types();
    let their_requests = theirs.request_types();
    let mut names = BTreeMap::new();
    for (own, other) in schemas {
        names.insert(ours.get(*own).name.rust.clone(), theirs.get(*other).name.rust.clone());
        names.extend(our_requests.get(own).cloned().zip(their_requests.get(other).cloned()));
    }
    names
}

/// The definitions of one schema in both contracts.
struct Pair<'t> {
    own: &'t Definition,
    other: &'t Definition,
    is_same: bool,
}

/// Pairs the definitions with these names, and the inline schemas that they contain.
fn pairs<'t>(
    ours: &'t Types,
    theirs: &'t Types,
    names: &BTreeMap<String, String>,
) -> Vec<Pair<'t>> {
    let their_ids: BTreeMap<&String, TypeId> =
        theirs.iter().map(|(id, other)| (&other.name.rust, id)).collect();
    let roots =
        ours.iter().filter_map(|(id, own)| Some((id, *their_ids.get(names.get(&own.name.rust)?)?)));
    let mut waiting: Vec<(TypeId, TypeId)> = roots.collect();
    let mut seen = BTreeSet::new();
    let mut found = Vec::new();
    while let Some((own, other)) = waiting.pop() {
        // Inline schemas with the same content are aliases of one of them, which each contract
        // chooses by itself.
        let own = ours.original(own);
        let other = theirs.original(other);
        if !seen.insert(own) {
            continue;
        }
        let own = ours.get(own);
        let other = theirs.get(other);
        let our_outline = Outline::new(&own.shape);
        let their_outline = Outline::new(&other.shape);
        let is_same = our_outline.lines == their_outline.lines;
        if is_same {
            let parts = our_outline.parts.into_iter().zip(their_outline.parts);
            // A named schema has its own pair, which can be in another crate.
            waiting.extend(parts.filter(|(part, _)| !ours.get(*part).has_name()));
        }
        found.push(Pair { own, other, is_same });
    }
    found
}

/// The part of a shape that code which uses the type relies on. It depends neither on the order nor
/// on the names of types.
#[derive(Default)]
struct Outline {
    lines: Vec<String>,
    /// The definitions that the lines refer to, in their order.
    parts: Vec<TypeId>,
}

impl Outline {
    fn new(shape: &Shape) -> Self {
        let mut outline = Self::default();
        match shape {
            Shape::Object(object) => {
                let members: BTreeMap<_, _> =
                    object.members.iter().map(|member| (&member.name, member)).collect();
                for member in members.into_values() {
                    outline.add_member(member);
                }
                if let Additional::Kept { field, values } = &object.additional {
                    outline.add(field, values);
                }
            }
            Shape::Enum(set) => {
                outline.lines.extend(set.variants.iter().map(|variant| variant.rust.clone()));
                outline.lines.sort();
            }
            Shape::Tagged(union) => outline.add_variants(&union.variants),
            Shape::Untagged(union) => outline.add_variants(&union.variants),
            Shape::Newtype(ty) => outline.add("newtype", ty),
            Shape::Alias(ty) => outline.add("alias", ty),
        }
        outline
    }

    fn add_member(&mut self, member: &Member) {
        self.add(&format!("{} {:?}", member.name.rust, member.presence), &member.ty);
    }

    fn add_variants(&mut self, variants: &[UnionVariant]) {
        let mut variants: Vec<&UnionVariant> = variants.iter().collect();
        variants.sort_by(|one, other| (&one.tags, &one.rust).cmp(&(&other.tags, &other.rust)));
        for variant in variants {
            self.add(&format!("{:?}", variant.tags), &variant.ty);
        }
    }

    fn add(&mut self, label: &str, ty: &Type) {
        let mut ty = ty.clone();
        in_type(&mut ty, &mut |id| self.parts.push(std::mem::replace(id, TypeId(0))));
        // The place of the box in a recursive type depends on the order in which a contract reaches
        // its schemas.
        self.lines.push(format!("{label}: {ty:?}").replace("Boxed(", "Named("));
    }
}
