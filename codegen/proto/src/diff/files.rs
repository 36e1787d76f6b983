//! Packages, syntax, and definitions that move between files.

use std::collections::BTreeMap;

use counterpart_diff::verdict::Position;
use prost_reflect::{FileDescriptor, ServiceDescriptor, Syntax};

use super::difference::{Difference, Effect, Subject};
use super::matching::successor_file;
use super::version::{Type, Version};
use super::{Comparison, rules};

/// Fields of `FileDescriptorProto`.
const PACKAGE: i32 = 2;
const SYNTAX: i32 = 12;

pub(super) fn differences(comparison: &Comparison<'_>) -> Vec<Difference> {
    let Comparison { old, new, .. } = comparison;
    let defining = old
        .types
        .values()
        .map(Type::file)
        .chain(old.services.iter().map(ServiceDescriptor::parent_file));
    let entries = old.roots.iter().filter_map(|root| old.pool.get_file_by_name(root));
    let files: BTreeMap<String, FileDescriptor> =
        defining.chain(entries).map(|file| (file.name().to_owned(), file)).collect();
    let mut differences = Vec::new();
    for before in files.values() {
        let Some(after) = successor_file(before, old, new) else { continue };
        differences.extend(package(comparison, before, &after));
        let syntaxes = [syntax(old, before), syntax(new, &after)];
        let subject = Subject {
            noun: "file",
            name: after.name().to_owned(),
            position: new.position(&after, &[SYNTAX]),
        };
        differences.extend(subject.changed(&rules::SYNTAX_CHANGED, "syntax", syntaxes));
    }
    differences.extend(moves(comparison));
    differences
}

/// The syntax that the user wrote, by its name in a descriptor of `protoc`.
fn syntax(version: &Version<'_>, file: &FileDescriptor) -> &'static str {
    match file.syntax() {
        _ if version.has_edition(file) => "editions",
        Syntax::Proto2 => "proto2",
        Syntax::Proto3 => "proto3",
    }
}

fn package(
    comparison: &Comparison<'_>,
    old: &FileDescriptor,
    new: &FileDescriptor,
) -> Option<Difference> {
    let from = old.package_name();
    let to = new.package_name();
    if from == to {
        return None;
    }
    let sentence = format!("file `{}`: package changed from `{from}` to `{to}`", new.name());
    let position = comparison.new.position(new, &[PACKAGE]);
    let difference =
        Difference::new(&rules::PACKAGE_CHANGED, from, sentence).values(from, to).at(position);
    let mut types = comparison.old.types.values().filter(|one| one.file() == *old);
    let is_sent = old.services().len() > 0 || types.any(|one| comparison.old.is_payload(one));
    Some(if is_sent { difference } else { difference.on_data(Effect::NONE) })
}

/// One difference for each pair of files.
fn moves(Comparison { old, new, matching, .. }: &Comparison<'_>) -> Vec<Difference> {
    let mut moved: BTreeMap<[String; 2], Vec<(&str, Position)>> = BTreeMap::new();
    let mut add = |name, from: FileDescriptor, to: FileDescriptor, position| {
        if from.package_name() == to.package_name()
            && successor_file(&from, old, new).as_ref() != Some(&to)
        {
            moved
                .entry([from.name().to_owned(), to.name().to_owned()])
                .or_default()
                .push((name, position));
        }
    };
    for before in &old.services {
        if let Some(after) = matching.service(before, new) {
            let position = new.position(&after.parent_file(), after.path());
            add(before.full_name(), before.parent_file(), after.parent_file(), position);
        }
    }
    for before in old.types.values().filter(|one| one.parent().is_none()) {
        if let Some(after) = matching.successor(before) {
            add(before.full_name(), before.file(), after.file(), new.position_of(after));
        }
    }
    let describe = |([from, to], definitions): ([String; 2], Vec<(&str, Position)>)| {
        let ((first, position), others) = definitions.split_first()?;
        let more =
            if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
        let sentence = format!("`{first}`{more} moved from `{from}` to `{to}`");
        Some(
            Difference::new(&rules::DEFINITIONS_MOVED, *first, sentence)
                .values(from, to)
                .at(*position),
        )
    };
    moved.into_iter().filter_map(describe).collect()
}
