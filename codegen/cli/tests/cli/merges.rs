//! Merging two branches that each changed the contract and regenerated its crate.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::process::Command;

use counterpart_build::{Build, Layout, Membership, Package, Runtime};
use counterpart_test_support::drift::write_if_changed;
use counterpart_test_support::random::sample_or_all;

use crate::init::{contents, empty};
use crate::workspace::run;

/// Each resource has a type and two operations. The two halves of the list have different tags,
/// or are in different proto files.
const RESOURCES: [&str; 8] = ["Bell", "Desk", "Fork", "Harp", "Kiln", "Mast", "Oven", "Rope"];

/// A change to one resource.
#[derive(Debug, Clone, Copy, PartialEq)]
enum Change {
    AddOperation,
    RemoveOperation,
    AddType,
    /// Only for OpenAPI, so it isn't in [`CHANGES`].
    AddInlineType,
    AddField,
    /// Needs an import that the original contract doesn't have.
    AddTimestamp,
    AddPattern,
    Describe,
}

const CHANGES: [Change; 7] = [
    Change::AddOperation,
    Change::RemoveOperation,
    Change::AddType,
    Change::AddField,
    Change::AddTimestamp,
    Change::AddPattern,
    Change::Describe,
];

type Edit = (&'static str, Change);
type Files = BTreeMap<String, String>;

/// Writes a contract with the given edits to a directory.
type WriteContract = fn(&Path, &[Edit]) -> Build;

fn change_to(resource: &str, edits: &[Edit]) -> Option<Change> {
    edits.iter().find(|(edited, _)| *edited == resource).map(|(_, change)| *change)
}

fn verbs(change: Option<Change>) -> &'static [&'static str] {
    match change {
        Some(Change::AddOperation) => &["Put", "Fix", "Lend"],
        Some(Change::RemoveOperation) => &["Put"],
        _ => &["Put", "Fix"],
    }
}

fn openapi(directory: &Path, edits: &[Edit]) -> Build {
    let mut paths = String::new();
    let mut schemas = String::new();
    for (index, name) in RESOURCES.into_iter().enumerate() {
        let change = change_to(name, edits);
        let reference = format!("#/components/schemas/{name}");
        let content = format!("{{ application/json: {{ schema: {{ $ref: '{reference}' }} }} }}");
        for verb in verbs(change) {
            paths += &format!(
                "  /{name}/{verb}:
    post:
      operationId: {verb}{name}
      tags: [half{}]
      requestBody: {{ required: true, content: {content} }}
      responses: {{ 200: {{ description: OK, content: {content} }}, 404: {{ description: No }} }}
",
                index / 4
            );
        }

        let addition = match change {
            Some(Change::AddType) => format!(
                "        part: {{ $ref: '{reference}Part' }}
    {name}Part: {{ type: object, properties: {{ size: {{ type: integer }} }} }}"
            ),
            Some(Change::AddInlineType) => {
                format!("        lid: {{ properties: {{ on{name}: {{ type: boolean }} }} }}")
            }
            Some(Change::AddField) => "        size: { type: integer }".into(),
            Some(Change::AddTimestamp) => "        at: { type: string, format: date-time }".into(),
            Some(Change::AddPattern) => {
                format!("        code: {{ type: string, pattern: ^{name}s }}")
            }
            Some(Change::Describe) => "      description: Handle with care.".into(),
            _ => String::new(),
        };
        schemas += &format!(
            "    {name}:
      type: object
      properties:
        id: {{ type: string, pattern: ^{name} }}
{addition}
"
        );
    }

    let document = format!(
        "openapi: 3.1.0
info: {{ title: Shop, version: 1.0.0 }}
security: [{{ token: [] }}]
paths:
{paths}components:
  securitySchemes: {{ token: {{ type: http, scheme: bearer }} }}
  schemas:
{schemas}"
    );
    write_if_changed(&directory.join("shop.yaml"), &document);
    Build::new(directory.join("shop.yaml"))
}

fn sdk(directory: &Path, edits: &[Edit]) -> Build {
    openapi(directory, edits).sdk()
}

const VALIDATE: &str = "syntax = 'proto2'; package buf.validate;
import 'google/protobuf/descriptor.proto';
extend google.protobuf.FieldOptions { optional FieldRules field = 1159; }
message FieldRules { oneof type { StringRules string = 14; } }
message StringRules { optional string pattern = 6; }";

fn protos(directory: &Path, edits: &[Edit]) -> Build {
    const PATTERN: &str = "(buf.validate.field).string.pattern";
    for (half, names) in RESOURCES.chunks(4).enumerate() {
        let mut messages = String::new();
        let mut methods = String::new();
        for name in names {
            let change = change_to(name, edits);
            for verb in verbs(change) {
                methods += &format!(
                    "rpc {verb}{name}({name}) returns ({name}) {{
                       option (google.api.http) = {{ post: '/{name}/{verb}' body: '*' }};
                     }}\n"
                );
            }

            let addition = match change {
                Some(Change::AddType) => "message Part { int32 size = 1; } Part part = 2;".into(),
                Some(Change::AddField) => "int32 size = 2;".into(),
                Some(Change::AddTimestamp) => "google.protobuf.Timestamp at = 2;".into(),
                Some(Change::AddPattern) => format!("string code = 2 [{PATTERN} = '^{name}s'];"),
                Some(Change::Describe) => "// Handle with care.".into(),
                _ => String::new(),
            };
            messages += &format!(
                "message {name} {{ string id = 1 [{PATTERN} = '^{name}']; {addition}\n}}\n"
            );
        }

        let mut text = "syntax = 'proto3'; package shop; import 'buf/validate/validate.proto';
            import 'google/api/annotations.proto';"
            .to_owned();
        if messages.contains("Timestamp") {
            text += "import 'google/protobuf/timestamp.proto';";
        }
        text += &format!("{messages} service Half{half} {{ {methods} }}");
        write_if_changed(&directory.join(format!("shop/half{half}.proto")), &text);
    }
    write_if_changed(&directory.join("shop/buf/validate/validate.proto"), VALIDATE);
    Build::new(directory.join("shop"))
}

fn generate(build: Build) -> Files {
    let runtime = Runtime::Version(env!("CARGO_PKG_VERSION").to_owned());
    let package = Package { name: "shop".to_owned(), runtime, membership: Membership::Plain };
    let build = build.layout(Layout::Crate(package));
    let product = build.generate(&mut |_| ()).unwrap().into_product();
    assert!(!product.has_errors(), "{:?}", product.diagnostics);
    product.files.into_iter().map(|file| (file.path, file.text)).collect()
}

/// Merges our, the base's and their version of a file. Returns `None` if they conflict.
fn merge_file(directory: &Path, versions: [&str; 3]) -> Option<String> {
    let [ours, base, theirs] = versions;
    if ours == base && theirs == base {
        return Some(base.to_owned());
    }

    let names = ["ours", "base", "theirs"];
    for (name, text) in names.into_iter().zip(versions) {
        fs::write(directory.join(name), text).unwrap();
    }
    let mut git = Command::new("git");
    let output = git.args(["merge-file", "--stdout"]).args(names).current_dir(directory).output();
    let output = output.unwrap();
    output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
}

fn text<'a>(files: &'a Files, path: &str) -> &'a str {
    files.get(path).map_or("", String::as_str)
}

/// Checks that each file merges into exactly what `generate` would write for both edits.
fn check_merges(name: &str, write: WriteContract) {
    let directory = empty(name);
    let base = generate(write(&directory, &[]));
    let pairs: usize = sample_or_all(7, 98);
    let mut random = fastrand::Rng::with_seed(1);
    let mut conflicts = Vec::new();
    for pair in 0..pairs {
        let mut resources = RESOURCES;
        random.shuffle(&mut resources);
        // Pairs of the same change come first, since they're the most likely to edit the same line.
        let changes = [pair, pair + pair / CHANGES.len()].map(|at| CHANGES[at % CHANGES.len()]);
        let edits = [(resources[0], changes[0]), (resources[1], changes[1])];
        let [ours, theirs] = edits.map(|edit| generate(write(&directory, &[edit])));
        let expected = generate(write(&directory, &edits));
        assert!(ours != base && theirs != base, "{edits:?} must change the crate");

        let paths: BTreeSet<_> = ours.keys().chain(theirs.keys()).chain(expected.keys()).collect();
        let mut conflicting = Vec::new();
        for path in paths {
            match merge_file(&directory, [&ours, &base, &theirs].map(|side| text(side, path))) {
                Some(merged) => assert_eq!(merged, text(&expected, path), "{path}: {edits:?}"),
                None => conflicting.push(path),
            }
        }
        if !conflicting.is_empty() {
            // A proto's imports are adjacent to its first message, which the other side may change.
            let is_expected = changes.contains(&Change::AddTimestamp)
                && conflicting.iter().all(|path| {
                    ["compiled-protos.toml", "src/descriptors.rs"].contains(&path.as_str())
                });
            conflicts.push((is_expected, format!("{edits:?}: {conflicting:?}")));
        }
    }
    println!("{name}: {} of {pairs} pairs merge cleanly", pairs - conflicts.len());

    conflicts.retain(|(is_expected, _)| !is_expected);
    assert!(conflicts.is_empty(), "{conflicts:#?}");
}

#[test]
fn unrelated_openapi_changes_merge() {
    check_merges("merge-openapi", openapi);
}

#[test]
fn unrelated_sdk_changes_merge() {
    check_merges("merge-sdk", sdk);
}

#[test]
fn unrelated_proto_changes_merge() {
    check_merges("merge-protos", protos);
}

/// Inline types follow all named schemas, so only another inline type can keep two new ones apart.
#[test]
fn inline_types_on_either_side_of_an_existing_one_merge() {
    let directory = empty("merge-inline");
    let [first, middle, last] = ["Bell", "Harp", "Oven"].map(|name| (name, Change::AddInlineType));
    let ours = generate(openapi(&directory, &[first, middle]));
    let base = generate(openapi(&directory, &[middle]));
    let theirs = generate(openapi(&directory, &[middle, last]));
    let expected = generate(openapi(&directory, &[first, middle, last]));

    let path = "src/types.rs";
    let merged = merge_file(&directory, [&ours, &base, &theirs].map(|side| text(side, path)));
    assert_eq!(merged.as_ref(), Some(&expected[path]));
}

fn conflict(line: &str) -> String {
    format!("<<<<<<< HEAD\n{line}\n||||||| base\nold\n=======\n{line}\n>>>>>>> topic\n")
}

#[test]
fn generate_repairs_conflicts_on_any_line() {
    for arguments in ["shop.yaml", "shop.yaml --sdk", "shop"] {
        let root = empty("merge-repair");
        openapi(&root, &[]);
        protos(&root, &[]);
        write_if_changed(&root.join("Cargo.toml"), "[workspace]\nmembers = ['api']\n");
        run(&root, &format!("generate {arguments} --output api"), 0);
        let original = contents(&root.join("api"));

        for command in ["generate", "generate --output api"] {
            for (path, bytes) in &original {
                let is_handwritten =
                    path.ends_with("counterpart.toml") || path.ends_with("extra.rs");
                if path.is_file() && !is_handwritten {
                    let lines = str::from_utf8(bytes).unwrap().lines();
                    fs::write(path, lines.map(conflict).collect::<String>()).unwrap();
                }
            }
            run(&root, command, 0);
            assert!(contents(&root.join("api")) == original, "{arguments}: {command}");
        }
    }
}
