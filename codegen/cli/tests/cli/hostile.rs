//! Malicious documents end with exit code 1 and a diagnostic, within limits of memory and time.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod local_files;
mod references;

use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use counterpart_test_support::random::{Random, sample_or_all};

/// Kilobytes of address space: half a gigabyte, and some for the program itself.
const MEMORY: u32 = 640_000;

/// Seconds of CPU time, many times as many as a release build needs.
const CPU_SECONDS: u32 = 20;

struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Self {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        std::fs::create_dir_all(&path).unwrap();
        Self(path)
    }

    /// Checks a document under limits of memory and time.
    fn check(&self, name: &str, document: &[u8]) -> Output {
        std::fs::write(self.0.join(name), document).unwrap();
        capped(&self.0, &["check", name], CPU_SECONDS)
    }

    /// Checks a document that must end with exit code 1, a diagnostic and no panic.
    fn rejects(&self, name: &str, document: &[u8]) -> String {
        let output = self.check(name, document);
        let text = String::from_utf8_lossy(&output.stderr).into_owned();
        assert_eq!(output.status.code(), Some(1), "{name}: {:?}\n{}", output.status, start(&text));
        assert!(text.contains("CP"), "{name}: no diagnostic\n{}", start(&text));
        assert!(!text.contains("panicked"), "{name}: {}", start(&text));
        text
    }
}

/// Runs the CLI under limits of memory and time.
fn capped(folder: &Path, arguments: &[&str], cpu_seconds: u32) -> Output {
    let limits = format!("ulimit -v {MEMORY}; ulimit -t {cpu_seconds}; exec \"$0\" \"$@\"");
    let mut command = Command::new("sh");
    command.args(["-c", &limits, env!("CARGO_BIN_EXE_counterpart")]).args(arguments);
    command.current_dir(folder).output().unwrap()
}

fn start(text: &str) -> String {
    text.chars().take(2000).collect()
}

#[test]
fn deep_nesting_is_rejected() {
    let folder = Folder::new("depth");
    folder.rejects("brackets.json", "[".repeat(1_000_000).as_bytes());
    folder.rejects("braces.json", "{\"a\":".repeat(200_000).as_bytes());
    folder.rejects("dashes.yaml", "- ".repeat(100_000).as_bytes());
    folder.rejects("flow.yaml", "[".repeat(1_000_000).as_bytes());
    folder.rejects("questions.yaml", "? ".repeat(100_000).as_bytes());
}

#[test]
fn aliases_that_multiply_are_rejected() {
    let mut bomb = String::from("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
    for level in 1..12 {
        let previous = format!("*a{}", level - 1);
        bomb += &format!("a{level}: &a{level} [{}]\n", [previous.as_str(); 10].join(", "));
    }
    Folder::new("aliases").rejects("bomb.yaml", bomb.as_bytes());
}

const HEAD: &str = "openapi: 3.1.0\ninfo: { title: T, version: 1.0.0 }\n";

#[test]
fn circular_references_are_rejected() {
    let folder = Folder::new("circles");
    let operation = "paths:\n  /a:\n    get:\n      responses:\n        '200':\n          description: d\n          content: { application/json: { schema: { $ref: '#/components/schemas/A' } } }\n";
    let own = format!(
        "{HEAD}{operation}components: {{ schemas: {{ A: {{ $ref: '#/components/schemas/A' }} }} }}\n"
    );
    folder.rejects("own.yaml", own.as_bytes());
    let schemas = "components:\n  schemas:\n    A: { $ref: '#/components/schemas/B' }\n    B: { $ref: '#/components/schemas/C' }\n    C: { $ref: '#/components/schemas/A' }\n";
    folder.rejects("three.yaml", format!("{HEAD}{operation}{schemas}").as_bytes());
    let parameter = "paths:\n  /a:\n    parameters: [{ $ref: '#/components/parameters/P' }]\n    get: { responses: { '200': { description: d } } }\ncomponents: { parameters: { P: { $ref: '#/components/parameters/P' } } }\n";
    folder.rejects("parameter.yaml", format!("{HEAD}{parameter}").as_bytes());
    folder.rejects(
        "file.yaml",
        format!("{HEAD}paths: {{ /a: {{ $ref: 'file.yaml#/paths/~1a' }} }}\n").as_bytes(),
    );
}

#[test]
fn schemas_that_double_at_each_level_are_bounded() {
    let folder = Folder::new("growth");
    // Every schema refers twice to the next one: expanded naively, two to the power of forty.
    let mut document =
        format!("{HEAD}paths: {{}}\ncomponents:\n  schemas:\n    S40: {{ type: string }}\n");
    for level in 0..40 {
        let next = format!("{{ $ref: '#/components/schemas/S{}' }}", level + 1);
        document +=
            &format!("    S{level}: {{ allOf: [{next}, {next}], oneOf: [{next}, {next}] }}\n");
    }
    let output = folder.check("double.yaml", document.as_bytes());
    let text = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(matches!(output.status.code(), Some(0 | 1)), "{:?}\n{}", output.status, start(&text));
    assert!(!text.contains("panicked"), "{}", start(&text));
}

#[test]
fn random_bytes_are_rejected() {
    let folder = Folder::new("bytes");
    let mut random = Random::new(1);
    for round in 0..40 {
        let bytes = random.bytes(2000);
        let name = if round % 2 == 0 { "random.json" } else { "random.yaml" };
        folder.rejects(name, &bytes);
    }
    folder.rejects("empty.yaml", b"");
    folder.rejects("nul.json", b"{\"openapi\":\"3.1.0\0\"}");
    let escapes = folder.rejects("escape.yaml", b"openapi: \"\x1b[2J\"\ninfo: 3\n");
    assert!(!escapes.contains('\u{1b}'), "a document wrote to the terminal: {escapes:?}");
}

/// Some of the document's beginnings. The loader's own tests try all of them, without a process for
/// each.
fn cuts(document: &[u8], every: usize) -> impl Iterator<Item = &[u8]> {
    let step = sample_or_all(4 * every, every);
    (0..document.len()).step_by(step).filter_map(|length| document.get(..length))
}

#[test]
fn a_truncated_yaml_document_ends_cleanly() {
    let folder = Folder::new("truncated");
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../contracts/provisioner/openapi.yaml");
    let document = std::fs::read(path).unwrap();
    for cut in cuts(&document, 101) {
        // A YAML document that ends between two properties is complete.
        let output = folder.check("cut.yaml", cut);
        let text = String::from_utf8_lossy(&output.stderr).into_owned();
        let code = output.status.code();
        let length = cut.len();
        assert!(matches!(code, Some(0 | 1)), "{length}: {:?}\n{}", output.status, start(&text));
        assert!(
            code == Some(0) || text.contains("CP"),
            "{length}: no diagnostic\n{}",
            start(&text)
        );
    }
}

#[test]
fn a_truncated_json_document_is_rejected() {
    let folder = Folder::new("truncated-json");
    let path =
        Path::new(env!("CARGO_MANIFEST_DIR")).join("../../generated/provisioner/openapi.json");
    let document = std::fs::read(path).unwrap();
    let closing = document.trim_ascii_end().len();
    for cut in cuts(&document[..closing], 307) {
        folder.rejects("cut.json", cut);
    }
    folder.rejects("cut.json", &document[..closing - 1]);
}

#[test]
fn a_reference_to_a_device_is_not_read() {
    // `/dev/zero` never ends.
    let text =
        format!("{HEAD}paths: {{}}\ncomponents: {{ schemas: {{ A: {{ $ref: /dev/zero }} }} }}\n");
    Folder::new("device").rejects("device.yaml", text.as_bytes());
}
