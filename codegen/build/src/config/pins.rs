//! Reports when a crate's runtime pin changes, and when the pins in a workspace disagree.
//!
//! Cargo builds a separate runtime for each source, even for one commit under two URLs. Their types
//! are distinct, so crates with different pins can't exchange errors or timestamps.

use std::path::{Path, PathBuf};

use toml::{Table, Value};

use super::pairing::{is_source_of_generator, regeneration_step, table};
use super::path::resolve;
use super::saved_crate::RUNTIMES;
use super::{FILE, RuntimeSource, Workspace, relative, shell_word};
use crate::write::File;

const MANIFEST: &str = "Cargo.toml";

/// A change that regenerating makes to a crate's runtime source.
#[derive(Debug)]
pub struct PinChange {
    old: Pin,
    new: RuntimeSource,
}

impl PinChange {
    /// Compares the manifest in `folder` with the one in `files`, so call it before writing them.
    pub fn find(folder: &Path, files: &[File]) -> Option<Self> {
        let manifest = files.iter().find(|file| file.path == MANIFEST)?.text.parse().ok()?;
        let new = generated_pin(folder, &manifest)?.source;
        let old = generated_pin(folder, &table(&folder.join(MANIFEST))?)?;
        (old.source != new).then_some(Self { old, new })
    }

    /// Names both sources, and the commands that restore the old one.
    pub fn message(&self, generator: &RuntimeSource) -> String {
        format!(
            "regenerating `{}` moves its runtime from `{}` to `{}`\n  \
             help: to stay on the previous runtime:{}",
            self.old.folder.display(),
            String::from(self.old.source.clone()),
            String::from(self.new.clone()),
            steps([&self.old].into_iter(), &self.old.source, generator)
        )
    }
}

/// Returns a warning if the workspace around `folder` has several runtime sources. `pending` holds
/// changes that haven't been written yet.
pub fn mixed_runtimes_warning(
    folder: &Path,
    generator: &RuntimeSource,
    pending: &[PinChange],
) -> Option<String> {
    let mut pins = workspace_pins(folder)?;
    for pin in &mut pins {
        if let Some(change) = pending.iter().find(|change| change.old.folder == pin.folder) {
            pin.source = change.new.clone();
        }
    }
    let first = pins.first()?;
    if pins.iter().all(|pin| pin.uses(&first.source)) {
        return None;
    }

    let mut warning =
        "this workspace uses several runtimes, whose types aren't interchangeable".to_owned();
    let mut candidates = Vec::new();
    for pin in &pins {
        let source = String::from(pin.source.clone());
        warning += &format!("\n    `{}` uses `{source}`", pin.manifest());
        if pin.author == Author::Generator && !candidates.iter().any(|known| pin.uses(known)) {
            candidates.push(pin.source.clone());
        }
    }
    for source in candidates {
        let steps = steps(pins.iter().filter(|pin| !pin.uses(&source)), &source, generator);
        warning += &format!("\n  help: to use `{}` everywhere:{steps}", String::from(source));
    }
    Some(warning)
}

/// A dependency that brings in the runtime. Paths are relative to the current directory.
#[derive(Debug)]
struct Pin {
    folder: PathBuf,
    package: String,
    source: RuntimeSource,
    author: Author,
}

/// Who wrote a dependency, which determines how to change it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Author {
    Generator,
    /// `command` is the form of `cargo add` that edits the dependency, if there is one.
    User {
        command: Option<&'static str>,
    },
}

impl Pin {
    fn parse(folder: &Path, key: &str, entry: &Value, author: Author) -> Option<Self> {
        let text = |key: &str| entry.get(key)?.as_str();
        let package = text("package").unwrap_or(key);

        let source = if let Some(url) = text("git") {
            // The SDKs depend on the runtime in their own commit. The generator doesn't link it.
            if package.split('-').next() != Some("counterpart") || package == "counterpart-build" {
                return None;
            }
            let query = |key| Some(format!("{url}?{key}={}", text(key)?));
            let url = query("tag").or_else(|| query("branch")).unwrap_or_else(|| url.to_owned());
            RuntimeSource::Git { url, revision: text("rev").map(str::to_owned) }
        } else if let Some(path) = text("path") {
            let runtime = path.trim_end_matches('/').strip_suffix(folder_suffix(package)?)?;
            RuntimeSource::Folder(shortened(&resolve(&folder.join(runtime)).ok()?))
        } else {
            folder_suffix(package)?;
            RuntimeSource::Version(entry.as_str().or(text("version"))?.parse().ok()?)
        };
        let author = if package == key { author } else { Author::User { command: None } };
        Some(Self { folder: shortened(folder), package: package.to_owned(), source, author })
    }

    /// Returns true if Cargo resolves this dependency and `source` to the same runtime.
    fn uses(&self, source: &RuntimeSource) -> bool {
        cargo_source(&self.source) == cargo_source(source)
    }

    fn manifest(&self) -> String {
        shortened(&self.folder.join(MANIFEST)).display().to_string()
    }

    /// The instruction that moves this dependency to `source`.
    fn step(&self, source: &RuntimeSource) -> String {
        let Self { folder, package, author, .. } = self;
        let Author::User { command } = author else { return regeneration_step(folder, source) };

        let arguments = match source {
            RuntimeSource::Version(version) => Some(shell_word(&format!("{package}@{version}"))),
            RuntimeSource::Git { url, revision: None } => Some(format!("{package} --git {url}")),
            RuntimeSource::Git { url, revision: Some(revision) } => {
                Some(format!("{package} --git {url} --rev {revision}"))
            }
            RuntimeSource::Folder(runtime) => folder_suffix(package).map(|suffix| {
                format!("--path {}", shell_word(&format!("{}{suffix}", runtime.display())))
            }),
        };
        match command.zip(arguments) {
            Some((command, arguments)) => {
                let manifest = shell_word(&self.manifest());
                format!("run `{command} {arguments} --manifest-path {manifest}`")
            }
            None => format!("give `{package}` that source in `{}`", self.manifest()),
        }
    }
}

/// The instructions that move `pins` to `source`, each on a new line.
fn steps<'p>(
    pins: impl Iterator<Item = &'p Pin>,
    source: &RuntimeSource,
    generator: &RuntimeSource,
) -> String {
    let install = source.install_command(Path::new(".")).ok();
    let install = install.filter(|_| !is_source_of_generator(source, generator));
    let install = install.map(|command| format!("run `{command}`"));

    let steps = install.into_iter().chain(pins.map(|pin| pin.step(source)));
    steps.fold(String::new(), |text, step| text + "\n    " + &step)
}

/// The pins in the workspace around a directory, except those that a `[patch]` overrides.
fn workspace_pins(folder: &Path) -> Option<Vec<Pin>> {
    let workspace = Workspace::around(folder).ok()?;
    let root = table(&workspace.root.join(MANIFEST))?;
    let excluded = root.get("workspace").and_then(|table| table.get("exclude")?.as_array());
    let excluded = excluded.into_iter().flatten().filter_map(Value::as_str);
    let mut outside: Vec<PathBuf> = excluded.map(|path| workspace.root.join(path)).collect();

    let mut pins = Vec::new();
    for (folder, manifest) in workspace.manifests() {
        if folder != workspace.root && manifest.contains_key("workspace") {
            outside.push(folder.to_owned());
        }
        if outside.iter().any(|other| folder.starts_with(other)) {
            continue;
        }
        if folder.join(FILE).is_file() {
            pins.extend(generated_pin(folder, &manifest));
        } else {
            pins.extend(handwritten_pins(folder, &manifest));
        }
    }

    let patches = root.get("patch").and_then(Value::as_table);
    for (url, packages) in patches.into_iter().flatten() {
        pins.retain(|pin| {
            packages.get(&pin.package).is_none()
                || cargo_source(&pin.source).0 != canonical_url(url)
        });
    }
    Some(pins)
}

fn generated_pin(folder: &Path, manifest: &Table) -> Option<Pin> {
    let dependencies = manifest.get("dependencies")?;
    RUNTIMES
        .iter()
        .find_map(|(name, _)| Pin::parse(folder, name, dependencies.get(*name)?, Author::Generator))
}

fn handwritten_pins(folder: &Path, manifest: &Table) -> Vec<Pin> {
    let platforms = manifest.get("target").and_then(Value::as_table);
    let others = platforms.into_iter().flat_map(Table::values).chain(manifest.get("workspace"));
    let others = others.map(|table| (table.get("dependencies"), None));
    let tables = [
        (manifest.get("dependencies"), Some("cargo add")),
        (manifest.get("dev-dependencies"), Some("cargo add --dev")),
    ];

    let mut pins = Vec::new();
    for (table, command) in tables.into_iter().chain(others) {
        for (key, entry) in table.and_then(Value::as_table).into_iter().flatten() {
            pins.extend(Pin::parse(folder, key, entry, Author::User { command }));
        }
    }
    pins
}

/// What a runtime package's directory name adds to that of `counterpart`.
fn folder_suffix(package: &str) -> Option<&'static str> {
    let mut runtimes = RUNTIMES.into_iter().chain([("counterpart-traces", "-traces")]);
    runtimes.find(|(name, _)| *name == package).map(|(_, suffix)| suffix)
}

/// The location and revision by which Cargo tells sources apart.
fn cargo_source(source: &RuntimeSource) -> (&str, Option<&str>) {
    match source {
        RuntimeSource::Version(_) => ("crates-io", None),
        RuntimeSource::Git { url, revision } => (canonical_url(url), revision.as_deref()),
        RuntimeSource::Folder(path) => (path.to_str().unwrap_or_default(), None),
    }
}

fn canonical_url(url: &str) -> &str {
    url.trim_end_matches('/').trim_end_matches(".git")
}

fn shortened(path: &Path) -> PathBuf {
    relative(path, Path::new(".")).map_or_else(|_| path.to_owned(), PathBuf::from)
}
