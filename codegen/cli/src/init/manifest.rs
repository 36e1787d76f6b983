//! Adds the generated crate to the user's `Cargo.toml`, and keeps its layout and comments.

use std::path::Path;

use counterpart_build::config::{Workspace, relative};
use toml_edit::{Array, DocumentMut, InlineTable, Item, Table, TableLike, Value};

use super::needs::{Dependency, Needs};
use super::place::Place;
use crate::changes::Changes;
use crate::project::{is_member_of_workspace, normalized, read_manifest};

/// The generated crate, as a manifest names it.
pub(super) struct Entry<'a> {
    pub(super) name: &'a str,
    /// Its folder, relative to the manifest.
    pub(super) path: String,
    pub(super) needs: &'a Needs,
}

/// Returns the message for the user.
pub(super) fn add_crate(
    project: &Path,
    place: &Place,
    needs: &Needs,
    changes: &mut Changes,
) -> Result<String, String> {
    let file = Path::new(&relative(&project.join("Cargo.toml"), Path::new("."))?).to_owned();
    let fault = |error: &dyn std::fmt::Display| format!("`{}`: {error}", file.display());
    let before = std::fs::read_to_string(&file).map_err(|error| fault(&error))?;
    let mut manifest = parse(&before).map_err(|error| fault(&error))?;

    let name = place.name.as_str();
    let entry = Entry { name, path: relative(&place.folder, project)?, needs };
    let first_step = if manifest.contains_key("package") {
        add_to_package(&mut manifest, &entry, &inherited_names(project))
            .map_err(|error| fault(&error))?;
        None
    } else if manifest.contains_key("workspace") {
        let is_inside = normalized(&place.folder).starts_with(normalized(project));
        let joins = is_inside && !is_member_of_workspace(&place.folder);
        add_to_workspace(&mut manifest, &entry, joins.then_some(&entry.path))
            .map_err(|error| fault(&error))?;
        Some((format!("cargo add {name} --package MEMBER"), "adds it to a workspace member"))
    } else {
        return Err(fault(&"missing a `[package]` or `[workspace]` table"));
    };

    let message = format!(
        "created the `{name}` crate in `{}` and added it to `{}`; next:\n{}",
        place.folder.display(),
        file.display(),
        needs.next_steps(first_step)
    );
    let after = text_like(&manifest, &before);
    changes.edit(file, before, after);
    Ok(message)
}

pub(super) fn parse(text: &str) -> Result<DocumentMut, toml_edit::TomlError> {
    text.parse()
}

/// The text of a manifest, with the byte order mark and the line ends of the original.
fn text_like(manifest: &DocumentMut, original: &str) -> String {
    let text = manifest.to_string();
    let has_crlf = original.matches("\r\n").count() * 2 > original.matches('\n').count();
    let text = if has_crlf { text.replace("\r\n", "\n").replace('\n', "\r\n") } else { text };
    if original.starts_with('\u{feff}') { format!("\u{feff}{text}") } else { text }
}

/// The crates in `[workspace.dependencies]`, if the package takes anything from its workspace. That
/// shows that it is a member.
fn inherited_names(package: &Path) -> Vec<String> {
    let names = || {
        let own = read_manifest(package)?;
        let tables = ["package", "dependencies"].map(|key| own.get(key)?.as_table());
        let mut values = tables.into_iter().flatten().flat_map(toml::Table::values);
        values.find(|value| value.get("workspace").is_some())?;

        let root = read_manifest(&Workspace::around(package).ok()?.root)?;
        Some(root.get("workspace")?.get("dependencies")?.as_table()?.keys().cloned().collect())
    };
    names().unwrap_or_default()
}

/// `inherited` are the crates that the package can take from its workspace.
pub(super) fn add_to_package(
    manifest: &mut DocumentMut,
    entry: &Entry<'_>,
    inherited: &[String],
) -> Result<(), String> {
    let dependencies = table(manifest.as_table_mut(), "dependencies")?;
    insert(dependencies, entry.name, entry.value());
    for dependency in &entry.needs.dependencies {
        // Cargo refuses a second name for a crate that the user has renamed.
        let present = dependencies.iter_mut().find(|(key, item)| {
            let package = item.get("package").and_then(Item::as_str);
            key.get() == dependency.name || package == Some(dependency.name)
        });
        if let Some((_, present)) = present {
            add_features(present, dependency.features);
        } else if inherited.iter().any(|name| name == dependency.name) {
            let source = InlineTable::from_iter([("workspace", true)]);
            insert(dependencies, dependency.name, with_features(source, dependency.features));
        } else {
            insert(dependencies, dependency.name, dependency.value());
        }
    }
    Ok(())
}

/// `member` is the folder for the list `members`, unless that covers it already.
fn add_to_workspace(
    manifest: &mut DocumentMut,
    entry: &Entry<'_>,
    member: Option<&String>,
) -> Result<(), String> {
    let workspace = table(manifest.as_table_mut(), "workspace")?;
    if let Some(member) = member {
        let members = workspace.entry("members").or_insert(toml_edit::value(Array::new()));
        push(members.as_array_mut().ok_or("`members` is not a list")?, member);
    }
    insert(table(workspace, "dependencies")?, entry.name, entry.value());
    Ok(())
}

impl Entry<'_> {
    fn value(&self) -> InlineTable {
        with_features(InlineTable::from_iter([("path", self.path.as_str())]), &self.needs.features)
    }
}

impl Dependency {
    fn value(&self) -> InlineTable {
        let mut value = InlineTable::from_iter([("version", self.version)]);
        if !self.has_default_features {
            value.insert("default-features", false.into());
        }
        with_features(value, &[self.features, self.tls_features].concat())
    }
}

fn with_features(mut dependency: InlineTable, features: &[&str]) -> InlineTable {
    if !features.is_empty() {
        dependency.insert("features", features.iter().copied().collect::<Array>().into());
    }
    dependency
}

/// The table with this key, which is added if it is missing.
fn table<'t>(outer: &'t mut dyn TableLike, key: &str) -> Result<&'t mut dyn TableLike, String> {
    if !outer.contains_key(key) {
        outer.insert(key, Item::Table(Table::new()));
    }
    let found = outer.get_mut(key).and_then(Item::as_table_like_mut);
    found.ok_or_else(|| format!("`{key}` is not a table"))
}

/// Adds a dependency at the end, or at its place if the others are in the order of the alphabet.
fn insert(dependencies: &mut dyn TableLike, name: &str, value: InlineTable) {
    let lines = dependencies.get_values().into_iter();
    let names: Vec<String> =
        lines.filter_map(|(keys, _)| Some(keys.first()?.get().to_owned())).collect();
    // Sorting would also reorder the keys below a dotted one, and leave headings above other lines.
    let is_plain = |(key, item): (&str, &Item)| {
        let prefix = dependencies.key(key).and_then(|key| key.leaf_decor().prefix()?.as_str());
        item.is_value() && prefix.is_none_or(|text| text.trim_matches([' ', '\t']).is_empty())
    };
    let stays_sorted = names.is_sorted() && dependencies.iter().all(is_plain);

    dependencies.insert(name, toml_edit::value(value));
    if stays_sorted {
        dependencies.sort_values();
    }
}

/// Adds the features that a dependency of the user lacks, and keeps its source.
fn add_features(dependency: &mut Item, features: &[&str]) {
    if let Some(version) = dependency.as_value_mut().filter(|value| value.is_str()) {
        let around = std::mem::take(version.decor_mut());
        *version = InlineTable::from_iter([("version", version.clone())]).into();
        *version.decor_mut() = around;
    }
    let Some(keys) = dependency.as_table_like_mut() else { return };
    if !keys.contains_key("features") {
        // The space before the closing brace belongs to the last value.
        let last = keys.iter_mut().last().and_then(|(_, item)| item.as_value_mut());
        let is_space = |value: &&mut Value| {
            value.decor().suffix().and_then(|text| text.as_str()).is_some_and(|text| text == " ")
        };
        last.filter(is_space).into_iter().for_each(|value| value.decor_mut().set_suffix(""));
        keys.insert("features", toml_edit::value(Array::new()));
    }

    let Some(list) = keys.get_mut("features").and_then(Item::as_array_mut) else { return };
    for feature in features {
        if !list.iter().filter_map(Value::as_str).any(|own| own == *feature || own == "full") {
            push(list, feature);
        }
    }
}

/// Appends to a list, on a line of its own if the last item has one.
fn push(array: &mut Array, text: &str) {
    let raw = |text: Option<&toml_edit::RawString>| {
        text.and_then(toml_edit::RawString::as_str).unwrap_or_default().to_owned()
    };
    let mut end = raw(Some(array.trailing()));
    let Some(last) = array.iter_mut().last() else { return array.push(text) };
    let before_last = raw(last.decor().prefix());
    end = raw(last.decor().suffix()) + &end;
    last.decor_mut().set_suffix("");

    // A comment after the last item stays on its line.
    let (comments, closing) = end.rsplit_once('\n').unwrap_or(("", &end));
    let (prefix, trailing) = match before_last.rsplit_once('\n') {
        Some((_, indent)) if end.contains('\n') => {
            (format!("{comments}\n{indent}"), format!("\n{closing}"))
        }
        Some((_, indent)) => (format!("\n{indent}"), end.clone()),
        None => (" ".to_owned(), end.clone()),
    };
    array.push_formatted(Value::from(text).decorated(prefix, ""));
    array.set_trailing(trailing);
}
