//! What the generator makes of definitions. `tests/toolkit/tests/toolkit/crds` compiles and runs
//! its output.

#![expect(clippy::unwrap_used, reason = "a test fails by a panic")]

mod cel;
mod diff;
mod evolution;
mod inputs;
mod patterns;
mod types;

use counterpart_crd::{KubernetesVersion, Model, Settings, definitions_at, emit_for_version, load};
use counterpart_diagnostic::render::{Style, text};
use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_emit::{Enums, File, Layout, Membership, Options, Package, Runtime, Sides};

const GREETINGS: &str = include_str!("../fixtures/greetings.yaml");

struct Output {
    model: Option<Model>,
    files: Vec<File>,
    diagnostics: String,
}

impl Output {
    fn file(&self, path: &str) -> &str {
        let found = self.files.iter().find(|file| file.path == path);
        assert!(found.is_some(), "no {path} in {:?}\n{}", self.paths(), self.diagnostics);
        &found.unwrap().text
    }

    fn paths(&self) -> Vec<&str> {
        self.files.iter().map(|file| file.path.as_str()).collect()
    }
}

/// Generates a crate from a folder with these files.
fn of_folder(files: &[(&str, &[u8])]) -> Output {
    let folder = tempfile::tempdir().unwrap();
    files
        .iter()
        .for_each(|(name, content)| std::fs::write(folder.path().join(name), content).unwrap());
    let mut sources = Sources::default();
    let mut diagnostics = Diagnostics::default();
    let settings = Settings { name: "greetings".to_owned(), version: None };
    let model =
        load(&definitions_at(folder.path()).unwrap(), &settings, &mut sources, &mut diagnostics);
    let options = Options {
        layout: Layout::Crate(package()),
        sides: Sides::Both,
        enums: Enums::Closed,
        command: "cargo test".to_owned(),
        source: "crds".to_owned(),
        evolution: None,
        ..Options::default()
    };
    let files = model
        .as_ref()
        .map_or_default(|model| emit_for_version(model, &options, KubernetesVersion::default()));
    let diagnostics = text(&diagnostics, &sources, Style::Plain)
        .replace(&format!("{}/", folder.path().display()), "");
    Output { model, files, diagnostics }
}

fn of_file(text: &str) -> Output {
    of_folder(&[("greetings.yaml", text.as_bytes())])
}

fn package() -> Package {
    Package {
        name: "greetings".to_owned(),
        runtime: Runtime::Workspace,
        membership: Membership::Inheriting,
    }
}

/// The definition of `Greeting` with another text in one place.
fn edited(from: &str, to: &str) -> String {
    assert!(GREETINGS.contains(from), "{from}");
    GREETINGS.replacen(from, to, 1)
}

/// The definition of `Greeting` with more properties in its `spec`, one in each line.
fn with_properties(lines: &str) -> String {
    let lines: Vec<&str> = lines.lines().map(str::trim).filter(|line| !line.is_empty()).collect();
    edited("tone: ", &format!("{}\n                tone: ", lines.join("\n                ")))
}

/// All files but the copies of definitions.
fn code(files: &[File]) -> String {
    let code = files.iter().filter(|file| !file.path.starts_with("definitions/"));
    code.map(|file| format!("# {}\n\n{}", file.path, file.text)).collect::<Vec<_>>().join("\n")
}
