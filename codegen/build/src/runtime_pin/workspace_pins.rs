//! Reports when a crate's runtime pin changes, and when the pins in a workspace disagree.
//!
//! Cargo builds a separate runtime for each source, even for one commit under two URLs. Their types
//! are distinct, so crates with different pins can't exchange errors or timestamps.

use std::path::{Path, PathBuf};

use toml::{Table, Value};

use super::credentials::split_credentials;
use super::source::{canonical_url, cargo_source};
use super::version_warnings::{is_locked_to_registry, is_source_of_generator, regeneration_step};
use super::{RUNTIMES, RuntimeSource};
use crate::config::{Config, FILE, Workspace, read_toml, relative, resolve, shell_word};
use crate::write::File;

const MANIFEST: &str = "Cargo.toml";

/// The SDKs, with their directories in the repository. Each links the runtime from its own source.
const SDKS: [(&str, &str); 4] = [
    ("counterpart-plugin-sdk", "server/plugin/sdk"),
    ("counterpart-provider", "server/hub/sdk"),
    ("counterpart-provisioner-kit", "server/provisioner/kit"),
    ("counterpart-provisioner-starter", "server/provisioner/starter"),
];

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
        let old = generated_pin(folder, &read_toml(&folder.join(MANIFEST))?)?;
        (old.source != new).then_some(Self { old, new })
    }

    /// Names both sources, and the commands that restore the old one.
    pub fn message(&self, generator: &RuntimeSource) -> String {
        let Self { old, new } = self;
        let [from, to] = [&old.source, new].map(|source| String::from(source.clone()));
        let mut message = format!(
            "regenerating `{}` moves its runtime from `{from}` to `{to}`",
            old.folder.display()
        );

        let only_drops_token = split_credentials(&from)
            .is_some_and(|(before, _, after)| to == [before, after].concat());
        if old.can_be_suggested() && !only_drops_token {
            message += "\n  help: to stay on the previous runtime:";
            message += &steps([old].into_iter(), &old.source, generator);
        }
        message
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
    for pin in pins.iter_mut().filter(|pin| pin.origin == Origin::Generator) {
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
    for pin in &pins {
        let source = String::from(pin.source.clone());
        warning += &format!("\n    `{}` uses `{source}`", pin.file());
    }

    // `cargo add` resolves the whole workspace, which can fail until the other pins have moved.
    pins.sort_by_key(|pin| matches!(pin.origin, Origin::Package(_)));
    for source in suggested_sources(&pins) {
        let steps = steps(pins.iter().filter(|pin| !pin.uses(&source)), &source, generator);
        warning += &format!("\n  help: to use `{}` everywhere:{steps}", String::from(source));
    }
    Some(warning)
}

/// The source of a manifest entry. A tag or branch becomes the URL's query, as in `Cargo.lock`.
fn dependency_source(entry: &Value) -> Option<RuntimeSource> {
    let text = |key: &str| entry.get(key)?.as_str();
    if let Some(url) = text("git") {
        let query = |key| Some(format!("{url}?{key}={}", text(key)?));
        let url = query("tag").or_else(|| query("branch")).unwrap_or_else(|| url.to_owned());
        Some(RuntimeSource::Git { url, revision: text("rev").map(str::to_owned) })
    } else if let Some(path) = text("path") {
        Some(RuntimeSource::Folder(path.into()))
    } else {
        Some(RuntimeSource::Version(entry.as_str().or(text("version"))?.parse().ok()?))
    }
}

/// The distinct sources of the generated crates, or else the source of a handwritten dependency.
fn suggested_sources(pins: &[Pin]) -> Vec<RuntimeSource> {
    let mut candidates = pins.iter().filter(|pin| pin.can_be_suggested());
    let mut sources = Vec::new();
    for pin in candidates.clone() {
        if pin.origin == Origin::Generator && !sources.iter().any(|known| pin.uses(known)) {
            sources.push(pin.source.clone());
        }
    }
    if sources.is_empty() {
        sources.extend(candidates.next().map(|pin| pin.source.clone()));
    }
    sources
}

/// A dependency that brings in the runtime. Paths are relative to the current directory.
#[derive(Debug)]
pub(super) struct Pin {
    folder: PathBuf,
    /// The dependency's name, which differs from `package` if it's renamed.
    key: String,
    package: String,
    pub(super) source: RuntimeSource,
    origin: Origin,
}

/// Where a dependency is declared, which determines how to change it.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Origin {
    Generator,
    /// A package's dependency table, with the `cargo add` command that edits it.
    Package(String),
    /// A manifest entry that `cargo add` can't edit, such as one in `[workspace.dependencies]`.
    Manifest,
    /// `[dependencies]` in `counterpart.toml`.
    Config,
}

impl Pin {
    fn parse(folder: &Path, key: &str, entry: &Value, origin: Origin) -> Option<Self> {
        let package = entry.get("package").and_then(Value::as_str).unwrap_or(key);
        let (package_suffix, runtime_suffix) = path_suffixes(package)?;

        let mut source = dependency_source(entry)?;
        if let RuntimeSource::Folder(path) = &mut source {
            let prefix = path.to_str()?.trim_end_matches('/').strip_suffix(package_suffix)?;
            *path = shortened(&resolve(&folder.join(format!("{prefix}{runtime_suffix}"))).ok()?);
        }
        Some(Self {
            folder: shortened(folder),
            key: key.to_owned(),
            package: package.to_owned(),
            source,
            origin,
        })
    }

    /// Returns true if Cargo resolves this dependency and `source` to the same runtime.
    fn uses(&self, source: &RuntimeSource) -> bool {
        cargo_source(&self.source) == cargo_source(source)
    }

    /// Returns true if a message may tell the user to move crates to this dependency's source.
    fn can_be_suggested(&self) -> bool {
        match &self.source {
            // A CLI that doesn't know its source writes its version, published or not.
            RuntimeSource::Version(_) => is_locked_to_registry(&self.folder, &self.package),
            // `--runtime` can't express Cargo's `branch` and `tag` keys.
            RuntimeSource::Git { url, .. } => !url.contains('?'),
            RuntimeSource::Folder(_) => true,
        }
    }

    fn file(&self) -> String {
        let name = if self.origin == Origin::Config { FILE } else { MANIFEST };
        shortened(&self.folder.join(name)).display().to_string()
    }

    /// The instruction that moves this dependency to `source`.
    fn step(&self, source: &RuntimeSource, generator: &RuntimeSource) -> String {
        let regenerate = regeneration_step(&self.folder, source, generator);
        match &self.origin {
            Origin::Generator => regenerate,
            Origin::Package(command) => self.cargo_add_step(command, source),
            Origin::Manifest => self.edit_step(source),
            Origin::Config => format!("{}, then {regenerate}", self.edit_step(source)),
        }
    }

    fn cargo_add_step(&self, command: &str, source: &RuntimeSource) -> String {
        let mut command = format!("{command} {}", self.package);
        for (key, value) in self.source_keys(source, Path::new(".")) {
            let value = shell_word(&value);
            match key {
                "version" => command += &format!("@{value}"),
                _ => command += &format!(" --{key} {value}"),
            }
        }
        if self.key != self.package {
            command += &format!(" --rename {}", self.key);
        }
        format!("run `{command} --manifest-path {}`", shell_word(&self.file()))
    }

    fn edit_step(&self, source: &RuntimeSource) -> String {
        let keys = self.source_keys(source, &self.folder).into_iter();
        let keys: Vec<_> =
            keys.map(|(key, text)| format!("{key} = {}", Value::from(text))).collect();
        format!(
            "replace the source of each `{}` entry in `{}` with `{}`",
            self.key,
            self.file(),
            keys.join(", ")
        )
    }

    /// The manifest keys that take this package from `source`, with a path relative to `base`.
    fn source_keys(&self, source: &RuntimeSource, base: &Path) -> Vec<(&str, String)> {
        match source.clone().relative_to(base).unwrap_or(source.clone()) {
            RuntimeSource::Version(version) => vec![("version", version.to_string())],
            RuntimeSource::Git { url, revision: None } => vec![("git", url)],
            RuntimeSource::Git { url, revision: Some(revision) } => {
                vec![("git", url), ("rev", revision)]
            }
            RuntimeSource::Folder(runtime) => {
                let (package_suffix, runtime_suffix) =
                    path_suffixes(&self.package).unwrap_or_default();
                let prefix = runtime.to_string_lossy().trim_end_matches(runtime_suffix).to_owned();
                vec![("path", prefix + package_suffix)]
            }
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

    let steps = install.into_iter().chain(pins.map(|pin| pin.step(source, generator)));
    steps.fold(String::new(), |text, step| text + "\n    " + &step)
}

/// The pins in the workspace around a directory, except those that a `[patch]` overrides.
pub(super) fn workspace_pins(folder: &Path) -> Option<Vec<Pin>> {
    let workspace = Workspace::around(folder).ok()?;
    let root = read_toml(&workspace.root.join(MANIFEST))?;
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
        if let Some(config) = read_toml(&folder.join(FILE)) {
            pins.extend(pins_in(folder, config.get("dependencies"), &Origin::Config));
            pins.extend(generated_pin(folder, &manifest));
        } else {
            pins.extend(handwritten_pins(folder, &manifest.into()));
        }
    }

    for (url, packages) in entries(root.get("patch")) {
        pins.retain(|pin| {
            packages.get(&pin.package).is_none()
                || cargo_source(&pin.source).0 != canonical_url(url)
        });
    }
    Some(pins)
}

/// The runtime dependency that the generator chose, as opposed to those in `counterpart.toml`.
fn generated_pin(folder: &Path, manifest: &Table) -> Option<Pin> {
    let config = Config::read(folder).ok().flatten().unwrap_or_default();
    let pins = pins_in(folder, manifest.get("dependencies"), &Origin::Generator);
    pins.into_iter().find(|pin| !config.dependencies.contains_key(&pin.key))
}

fn handwritten_pins(folder: &Path, manifest: &Value) -> Vec<Pin> {
    let mut sections = vec![(manifest, "cargo add".to_owned())];
    for (target, section) in entries(manifest.get("target")) {
        sections.push((section, format!("cargo add --target {}", shell_word(target))));
    }

    let shared = manifest.get("workspace").and_then(|workspace| workspace.get("dependencies"));
    let mut pins = pins_in(folder, shared, &Origin::Manifest);
    for (section, command) in sections {
        for (name, flag) in [("dependencies", ""), ("dev-dependencies", " --dev")] {
            let origin = Origin::Package(format!("{command}{flag}"));
            pins.extend(pins_in(folder, section.get(name), &origin));
        }
    }

    // Cargo rejects a manifest with two sources for one name, so both entries must change at once.
    pins.sort_by_key(|pin| pin.key.clone());
    pins.dedup_by(|later, first| {
        let is_repeated = later.key == first.key && later.source == first.source;
        if is_repeated {
            first.origin = Origin::Manifest;
        }
        is_repeated
    });
    pins
}

fn pins_in(folder: &Path, dependencies: Option<&Value>, origin: &Origin) -> Vec<Pin> {
    entries(dependencies)
        .filter_map(|(key, entry)| Pin::parse(folder, key, entry, origin.clone()))
        .collect()
}

fn entries(table: Option<&Value>) -> impl Iterator<Item = (&String, &Value)> {
    table.and_then(Value::as_table).into_iter().flatten()
}

/// How the paths of `package` and of `counterpart` end after their common prefix, or `None` if
/// `package` is neither a runtime nor an SDK.
fn path_suffixes(package: &str) -> Option<(&'static str, &'static str)> {
    if let Some((_, directory)) = SDKS.into_iter().find(|(name, _)| *name == package) {
        return Some((directory, "codegen/runtime"));
    }
    let optional = [
        ("counterpart-oidc", "-oidc"),
        ("counterpart-opentelemetry", "-opentelemetry"),
        ("counterpart-traces", "-traces"),
    ];
    let mut runtimes = RUNTIMES.into_iter().chain(optional);
    runtimes.find(|(name, _)| *name == package).map(|(_, suffix)| (suffix, ""))
}

pub(super) fn shortened(path: &Path) -> PathBuf {
    relative(path, Path::new(".")).map_or_else(|_| path.to_owned(), PathBuf::from)
}
