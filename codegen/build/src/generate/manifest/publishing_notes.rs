//! Tells the user what a registry still requires of a generated crate.

use toml::Value;

/// crates.io allows this many keywords, and as many categories.
const MAX_TERMS: usize = 5;
const MAX_KEYWORD_LENGTH: usize = 20;
const MAX_FEATURES: usize = 300;

pub(super) fn publishing_notes(manifest: &toml::Table) -> Vec<String> {
    let package = manifest.get("package").filter(|package| allows_crates_io(package));
    let mut notes = package.map_or_default(crates_io_notes);
    let features = manifest.get("features").and_then(Value::as_table).map_or(0, toml::Table::len);
    if package.is_some() && features > MAX_FEATURES {
        notes.push(format!(
            "crates.io allows {MAX_FEATURES} features, but this crate has {features}; ask for an \
             exception, or merge tags with an overlay"
        ));
    }
    let dependencies = manifest.get("dependencies").and_then(Value::as_table).into_iter().flatten();
    notes.extend(dependencies.filter_map(|(name, dependency)| dependency_note(name, dependency)));
    notes
}

fn allows_crates_io(package: &Value) -> bool {
    let registries = list(package, "publish");
    registries.is_empty() || registries.contains(&"crates-io")
}

fn crates_io_notes(package: &Value) -> Vec<String> {
    let mut notes = Vec::new();
    if package.get("license").or(package.get("license-file")).is_none() {
        notes.push("crates.io requires `license` or `license-file` in `[package]`".to_owned());
    }
    for key in
        ["keywords", "categories"].into_iter().filter(|key| list(package, key).len() > MAX_TERMS)
    {
        notes.push(format!("crates.io allows at most {MAX_TERMS} `{key}` in `[package]`"));
    }
    for keyword in list(package, "keywords").into_iter().filter(|keyword| !is_keyword(keyword)) {
        notes.push(format!(
            "crates.io rejects the keyword {keyword:?}: use at most {MAX_KEYWORD_LENGTH} ASCII \
             letters, digits, `-`, `_` or `+`, starting with a letter or digit"
        ));
    }
    notes
}

fn is_keyword(text: &str) -> bool {
    text.len() <= MAX_KEYWORD_LENGTH
        && text.starts_with(|first: char| first.is_ascii_alphanumeric())
        && text
            .chars()
            .all(|character| character.is_ascii_alphanumeric() || "-_+".contains(character))
}

fn dependency_note(name: &str, dependency: &Value) -> Option<String> {
    let source = ["path", "git"].into_iter().find(|key| dependency.get(*key).is_some())?;
    Some(if dependency.get("version").is_some() {
        format!(
            "to publish this crate, `{name}` must be in the registry; its `{source}` will be \
             visible in the package's `Cargo.toml.orig`"
        )
    } else {
        format!("to publish this crate, give `{name}` a `version` in `[dependencies]`")
    })
}

/// The strings of a list. It is empty for a missing key, and for other values.
fn list<'v>(package: &'v Value, key: &str) -> Vec<&'v str> {
    package
        .get(key)
        .and_then(Value::as_array)
        .into_iter()
        .flatten()
        .filter_map(Value::as_str)
        .collect()
}
