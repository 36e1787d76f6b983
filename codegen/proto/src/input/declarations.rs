//! Finds the files of declarations: `shop.counterpart.toml` belongs to `shop.proto` or `shop.binpb`
//! next to it.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};

use super::folder::visible_entries;
use super::naming::location;
use super::{Input, InputFile, Role, has_extension, is_proto_file};
use crate::documents::{DeclarationText, read};
use crate::readable::{not_utf8, unreadable};
use crate::text::Text;

const EXTENSION: &str = "counterpart.toml";

pub(super) fn path_for(entry: &Path) -> PathBuf {
    entry.with_extension(EXTENSION)
}

/// `shop` for `protos/shop.counterpart.toml`. `None` for other files.
pub(super) fn stem(path: &Path) -> Option<&str> {
    path.file_name()?.to_str()?.strip_suffix(EXTENSION)?.strip_suffix('.')
}

/// The files next to imported protos. Their fields count, since a secret stays one wherever its
/// message is used.
pub(super) fn of_imports(input: &Input) -> Vec<PathBuf> {
    let imports = input.files.iter().filter(|file| file.role == Role::Import);
    imports
        .filter_map(|file| file.path.as_deref())
        .map(path_for)
        .filter(|path| path.exists())
        .collect()
}

pub(super) fn add(
    paths: &[PathBuf],
    input: &mut Input,
    sources: &mut Sources,
    diagnostics: &mut Diagnostics,
) {
    // An entry file can be named twice, or be in a folder that is named too.
    let mut seen = BTreeSet::new();
    let mut named: Vec<(String, &PathBuf)> = Vec::new();
    for path in paths.iter().filter(|path| seen.insert(location(path))) {
        let name = name_in_copy(path, input, &named);
        named.push((name, path));
    }
    named.sort();
    for (name, path) in named {
        let shown = path.display().to_string();
        let bytes = match read(path) {
            Ok(bytes) => bytes,
            Err(error) => {
                diagnostics.push(unreadable(&shown, &error));
                continue;
            }
        };
        let Text { text, invalid } = Text::decode(&bytes);
        let is_imported = proto_of(path, input).is_some_and(|proto| proto.role == Role::Import);
        match invalid.first() {
            Some(at) => {
                diagnostics.push(not_utf8(&shown, Span::at(sources.add(shown.clone(), text), *at)));
            }
            None => input.documents.declarations.push(DeclarationText { shown, text, is_imported }),
        }
        input.files.push(InputFile {
            name,
            path: Some(path.clone()),
            bytes,
            role: Role::Declarations,
        });
    }
}

/// In a copy of the contract, the file is next to its proto again. Without one it is at the top.
fn name_in_copy(path: &Path, input: &Input, taken: &[(String, &PathBuf)]) -> String {
    if let Some(proto) = proto_of(path, input) {
        return path_for(Path::new(&proto.name)).to_string_lossy().into_owned();
    }
    let is_taken = |name: &String| {
        taken.iter().any(|(other, _)| other == name)
            || input.files.iter().any(|file| path_for(Path::new(&file.name)) == Path::new(name))
    };
    let mut name = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
    while is_taken(&name) {
        name.insert(0, '_');
    }
    name
}

/// The proto or descriptor set that was read and that a file of declarations is named after.
fn proto_of<'a>(path: &Path, input: &'a Input) -> Option<&'a InputFile> {
    let wanted = location(path);
    let is_its_proto = |proto: &PathBuf| {
        path_for(proto).file_name() == path.file_name() && location(&path_for(proto)) == wanted
    };
    input.files.iter().find(|file| {
        file.role != Role::Declarations && file.path.as_ref().is_some_and(is_its_proto)
    })
}

/// Warns of files next to the entry files that look as if they had an effect. Those of other
/// contracts do not.
pub(super) fn report_strays(input: &Input, sources: &mut Sources, diagnostics: &mut Diagnostics) {
    let declarations = input.files.iter().filter(|file| file.role == Role::Declarations);
    let used: BTreeSet<PathBuf> =
        declarations.filter_map(|file| file.path.as_deref()).map(location).collect();
    for siblings in input.folders.iter().flat_map(|folder| visible_entries(folder)) {
        let has_proto = |path: &Path| {
            siblings.iter().any(|proto| is_proto_file(proto) && path_for(proto) == path)
        };
        for path in
            siblings.iter().filter(|path| !has_proto(path) && !used.contains(&location(path)))
        {
            let text = || Text::decode(&read(path).unwrap_or_default()).text;
            let reason = match stem(path) {
                Some(stem) => format!("there is no `{stem}.proto` next to it"),
                None if has_extension(path, &["toml", "txt", "yaml", "yml"])
                    && has_declarations(&text()) =>
                {
                    format!("its name does not end with `.{EXTENSION}`")
                }
                None => continue,
            };
            let shown = path.strip_prefix(".").unwrap_or(path).display().to_string();
            let message = format!("`{shown}` is ignored because {reason}");
            diagnostics.push(
                Diagnostic::warning(codes::proto::STRAY_DECLARATIONS, message)
                    .at(Span::at(sources.add(shown, text()), 0), "has no effect")
                    .help(
                        "name the file after an input file: `shop.counterpart.toml` for \
                         `shop.proto`",
                    ),
            );
        }
    }
}

/// Whether a text has one of the tables of declarations. `[services]` alone is common in the files
/// of other tools.
fn has_declarations(text: &str) -> bool {
    let tables = [
        "[errors]",
        "[errors.",
        "[methods]",
        "[methods.",
        "[fields]",
        "[fields.\"",
        "[services.\"",
    ];
    text.lines().any(|line| tables.iter().any(|table| line.trim_start().starts_with(table)))
}
