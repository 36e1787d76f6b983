//! Decides which messages, enums and services of the two versions are versions of each other.
//!
//! Most have the same full name. A type that vanished was renamed to one that appeared if the new
//! one is in the same file after a change of its package, is used in its place, or is the only one
//! with its members.

use std::collections::{BTreeMap, BTreeSet};

use prost_reflect::{FileDescriptor, MethodDescriptor, ServiceDescriptor};

use super::field::{Field, pair_fields};
use super::version::{Type, Version};
use crate::{library, name};

#[derive(Default)]
pub(super) struct Matching {
    /// By the full name in the old version.
    successors: BTreeMap<String, Type>,
    /// The full names of the successors.
    taken: BTreeSet<String>,
    /// The new packages of old files, by the name of the file.
    packages: BTreeMap<String, String>,
    /// Pairs whose content may reveal more renamed types.
    waiting: Vec<[Type; 2]>,
}

impl Matching {
    pub(super) fn new(old: &Version<'_>, new: &Version<'_>) -> Self {
        let mut matching = Self::default();
        for file in old.pool.files() {
            let successor = successor_file(&file, old, new)
                .filter(|new| new.package_name() != file.package_name());
            matching.packages.extend(
                successor.map(|new| (file.name().to_owned(), new.package_name().to_owned())),
            );
        }
        for (name, one) in &old.types {
            if let Some(same) = new.types.get(name).filter(|same| same.noun() == one.noun()) {
                matching.pair(one, same);
            }
        }
        let versions = [old, new];
        for one in old.types.values() {
            if let Some(moved) = matching.name_in_new_package(&one.file(), one.full_name()) {
                matching.rename(versions, Some(one), new.types.get(&moved));
            }
        }
        for service in &old.services {
            let Some(successor) = matching.service(service, new) else { continue };
            for (method, same) in pair_methods(service, successor) {
                let Some(same) = same else { continue };
                for [before, after] in
                    [[method.input(), same.input()], [method.output(), same.output()]]
                {
                    matching.rename(
                        versions,
                        Some(&Type::Message(before)),
                        Some(&Type::Message(after)),
                    );
                }
            }
        }
        matching.follow_content(versions);
        matching.rename_by_members(versions);
        matching.follow_content(versions);
        matching
    }

    pub(super) fn successor(&self, old: &Type) -> Option<&Type> {
        self.successors.get(old.full_name())
    }

    pub(super) fn has_predecessor(&self, new: &Type) -> bool {
        self.taken.contains(new.full_name())
    }

    /// The full name that an old type has in the new version. Well-known types keep theirs.
    pub(super) fn new_name<'n>(&'n self, old: &'n str) -> &'n str {
        self.successors.get(old).map_or(old, Type::full_name)
    }

    pub(super) fn service<'v>(
        &self,
        old: &ServiceDescriptor,
        new: &'v Version<'_>,
    ) -> Option<&'v ServiceDescriptor> {
        let named = |name: &str| new.services.iter().find(|service| service.full_name() == name);
        named(old.full_name())
            .or_else(|| named(&self.name_in_new_package(&old.parent_file(), old.full_name())?))
    }

    /// Returns true if a full name changed only because that of the outer message or of the package
    /// did.
    pub(super) fn follows_its_scope(&self, old: &Type, new: &Type) -> bool {
        match (old.parent(), new.parent()) {
            (Some(before), Some(after)) => {
                old.name() == new.name() && self.new_name(before.full_name()) == after.full_name()
            }
            _ => self
                .name_in_new_package(&old.file(), old.full_name())
                .is_some_and(|name| name == new.full_name()),
        }
    }

    fn name_in_new_package(&self, file: &FileDescriptor, full_name: &str) -> Option<String> {
        let inside = full_name.strip_prefix(file.package_name())?.trim_start_matches('.');
        let package = self.packages.get(file.name())?;
        Some(if package.is_empty() { inside.to_owned() } else { format!("{package}.{inside}") })
    }

    fn pair(&mut self, old: &Type, new: &Type) {
        self.successors.insert(old.full_name().to_owned(), new.clone());
        self.taken.insert(new.full_name().to_owned());
        self.waiting.push([old.clone(), new.clone()]);
    }

    /// Pairs two types if the old one has vanished and the new one has appeared.
    fn rename(
        &mut self,
        [before, after]: [&Version<'_>; 2],
        old: Option<&Type>,
        new: Option<&Type>,
    ) {
        let Some((old, new)) = old.zip(new).filter(|(old, new)| old.noun() == new.noun()) else {
            return;
        };
        let is_free = self.successor(old).is_none() && !self.has_predecessor(new);
        if is_free && exists_only_in(old, before, after) && exists_only_in(new, after, before) {
            self.pair(old, new);
        }
    }

    fn follow_content(&mut self, versions: [&Version<'_>; 2]) {
        while let Some([old, new]) = self.waiting.pop() {
            let children = new.children();
            for child in old.children() {
                self.rename(
                    versions,
                    Some(&child),
                    children.iter().find(|same| same.name() == child.name()),
                );
            }
            let (Type::Message(old), Type::Message(new)) = (old, new) else { continue };
            let old = Field::all_of(&old, versions[0]);
            let new = Field::all_of(&new, versions[1]);
            for [old, new] in pair_fields(&old, &new).kept {
                self.rename(
                    versions,
                    Type::of(old.value_kind()).as_ref(),
                    Type::of(new.value_kind()).as_ref(),
                );
            }
        }
    }

    fn rename_by_members(&mut self, versions: [&Version<'_>; 2]) {
        let mut candidates: BTreeMap<Vec<(i64, String)>, [Vec<&Type>; 2]> = BTreeMap::new();
        for one in versions[0].types.values().filter(|old| self.successor(old).is_none()) {
            candidates.entry(members(one)).or_default()[0].push(one);
        }
        for one in versions[1].types.values().filter(|new| !self.has_predecessor(new)) {
            candidates.entry(members(one)).or_default()[1].push(one);
        }
        for (members, [old, new]) in candidates {
            if let ([old], [new], false) = (old.as_slice(), new.as_slice(), members.is_empty()) {
                self.rename(versions, Some(old), Some(new));
            }
        }
    }
}

/// The file of the same name. If each version is a single file, their names do not matter:
/// `old.proto`, `new.proto`.
pub(super) fn successor_file(
    file: &FileDescriptor,
    old: &Version<'_>,
    new: &Version<'_>,
) -> Option<FileDescriptor> {
    match (old.roots, new.roots) {
        ([before], [after]) if before == file.name() => new.pool.get_file_by_name(after),
        _ => new.pool.get_file_by_name(file.name()),
    }
}

/// Types of libraries such as `google.type` come and go with their imports, and are never renamed.
fn exists_only_in(one: &Type, own: &Version<'_>, other: &Version<'_>) -> bool {
    let file = one.file();
    let is_library =
        library::is_shared(file.name()) && !own.roots.iter().any(|root| root == file.name());
    own.types.contains_key(one.full_name())
        && !is_library
        && Type::named(other.pool, one.full_name()).is_none()
}

/// The numbers and names of the fields or values. Values lack the prefix of their enum.
fn members(one: &Type) -> Vec<(i64, String)> {
    match one {
        Type::Message(message) => {
            message.fields().map(|one| (one.number().into(), one.name().to_owned())).collect()
        }
        Type::Enum(enumeration) => {
            let short = |value: &str| name::short_value(enumeration.name(), value);
            enumeration.values().map(|value| (value.number().into(), short(value.name()))).collect()
        }
    }
}

/// Each method of an old service, with the new service's method of the same name.
pub(super) fn pair_methods(
    old: &ServiceDescriptor,
    new: &ServiceDescriptor,
) -> Vec<(MethodDescriptor, Option<MethodDescriptor>)> {
    let mut by_name: BTreeMap<String, MethodDescriptor> =
        new.methods().map(|method| (method.name().to_owned(), method)).collect();
    old.methods().map(|method| (method.clone(), by_name.remove(method.name()))).collect()
}
