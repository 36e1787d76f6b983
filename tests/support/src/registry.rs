//! Runs commands as a user who has Rust and crates.io, but no checkout of this repository.
//!
//! All published crates are packaged, and served in place of crates.io together with the third-party crates of
//! `Cargo.lock`. All sandboxes of a checkout share one target folder, so a crate is compiled once for each set of features.
//!
//! ```text
//! if !components::slow_tests() {
//!     return;
//! }
//! let sandbox = Sandbox::with_counterpart();
//! sandbox.run("counterpart new example --template provisioner");
//! sandbox.run("cd example && cargo test && cargo build");
//! let program = sandbox.program("example");
//! ```

#![expect(clippy::unwrap_used, clippy::missing_panics_doc, reason = "a test fails by a panic")]

use std::fs::File;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use serde_json::Value;

use crate::cargo::{cargo, shared_target};
use crate::root;

/// The two profiles are equal, so that `cargo install` and `cargo test` can share compiled dependencies.
const CARGO_CONFIG: &str = r#"
net.offline = true
source.crates-io.replace-with = "packaged"
source.packaged.directory = "cargo/registry/packaged"
profile.dev = { debug = false, incremental = false }
profile.release = { opt-level = 0, debug-assertions = true, overflow-checks = true }
"#;

/// An empty folder outside the workspace, in which cargo uses the local registry.
///
/// A checkout has one sandbox at a time: creating another, in any process, blocks until this one is dropped.
#[derive(Debug)]
pub struct Sandbox {
    folder: PathBuf,
    cargo_home: PathBuf,
    target: PathBuf,
    _lock: File,
}

impl Sandbox {
    /// Creates a sandbox in which no program is installed.
    pub fn empty() -> Self {
        let cache = shared_target().with_file_name("registry");
        let target = cache.join("target");
        std::fs::create_dir_all(target.join("debug")).unwrap();
        let lock = File::create(cache.join("lock")).unwrap();
        lock.lock().unwrap();
        if !target.join("release").exists() {
            std::os::unix::fs::symlink("debug", target.join("release")).unwrap();
        }

        // Outside the repository, since cargo would look for the workspace of a crate inside it.
        let home = std::env::temp_dir().join(format!("counterpart-sandbox-{:x}", hash(root())));
        let _ = std::fs::remove_dir_all(&home);
        let (folder, cargo_home) = (home.join("visit"), home.join("cargo"));
        std::fs::create_dir_all(&folder).unwrap();
        // Cargo ignores modification times below `registry`, so creating the files again causes no rebuild.
        let crates = cargo_home.join("registry/packaged");
        link_third_party(&crates);
        unpack_published(&cache.join("package"), &crates);
        std::fs::write(cargo_home.join("config.toml"), CARGO_CONFIG).unwrap();
        Self { folder, cargo_home, target, _lock: lock }
    }

    /// Creates a sandbox, and installs the command `counterpart` from the registry.
    pub fn with_counterpart() -> Self {
        let sandbox = Self::empty();
        sandbox.run("cargo install counterpart-cli");
        sandbox
    }

    /// The folder in which commands start.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// The path of a program that cargo has built in the sandbox.
    pub fn program(&self, name: &str) -> PathBuf {
        self.target.join("debug").join(name)
    }

    /// Prepares a shell command, for callers that add variables or start it in the background.
    pub fn command(&self, line: &str) -> Command {
        let path = format!("{}:{}", self.cargo_home.join("bin").display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("sh");
        command.args(["-c", line]).current_dir(&self.folder);
        // Build scripts watch the variables that describe the running test's package, which would cause rebuilds.
        for (name, _) in std::env::vars().filter(|(name, _)| name.starts_with("CARGO_")) {
            command.env_remove(name);
        }
        command.env("PATH", path).env("CARGO_HOME", &self.cargo_home).env("CARGO_TARGET_DIR", &self.target);
        command
    }

    /// Runs a command that succeeds, and returns its output.
    pub fn run(&self, line: &str) -> String {
        let (output, errors) = self.output(line);
        let printed = String::from_utf8(output.stdout).unwrap();
        assert!(output.status.success(), "`{line}`: {printed}{errors}");
        printed
    }

    /// Runs a command that fails, and returns the first error that it reports.
    pub fn first_error(&self, line: &str) -> String {
        let (output, errors) = self.output(line);
        assert!(!output.status.success(), "`{line}` succeeds");
        errors.lines().find(|line| line.starts_with("error")).unwrap_or_default().to_owned() + "\n"
    }

    /// Writes a file, and creates its folders.
    pub fn write(&self, file: &str, text: &str) {
        let file = self.folder.join(file);
        std::fs::create_dir_all(file.parent().unwrap()).unwrap();
        std::fs::write(file, text).unwrap();
    }

    /// Replaces the text of a file.
    pub fn edit(&self, file: &str, edit: impl FnOnce(&str) -> String) {
        let text = std::fs::read_to_string(self.folder.join(file)).unwrap();
        self.write(file, &edit(&text));
    }

    fn output(&self, line: &str) -> (Output, String) {
        let output = self.command(line).output().unwrap();
        let errors = String::from_utf8_lossy(&output.stderr).into_owned();
        (output, errors)
    }
}

/// Links the third-party crates of this repository's `Cargo.lock` into a folder that cargo accepts as a registry.
fn link_third_party(crates: &Path) {
    assert!(cargo().args(["fetch", "--locked"]).current_dir(root()).status().unwrap().success());
    let metadata = metadata(&["--locked", "--all-features"]);
    let packages = metadata["packages"].as_array().unwrap().iter().filter(|package| package["source"].is_string());
    for package in packages {
        let source = Path::new(package["manifest_path"].as_str().unwrap()).parent().unwrap();
        let target = crates.join(source.file_name().unwrap());
        std::fs::create_dir_all(&target).unwrap();
        for entry in std::fs::read_dir(source).unwrap().map(Result::unwrap) {
            std::os::unix::fs::symlink(entry.path(), target.join(entry.file_name())).unwrap();
        }
        accept(&target);
    }
}

/// Packages this repository's crates for users, and unpacks them into the same folder.
fn unpack_published(target: &Path, crates: &Path) {
    let metadata = metadata(&["--no-deps"]);
    let published = metadata["packages"].as_array().unwrap().iter().filter(|package| package["publish"].is_null());
    let packages: Vec<(&str, &str)> =
        published.map(|package| (package["name"].as_str().unwrap(), package["version"].as_str().unwrap())).collect();
    let mut package = cargo();
    package.args(["package", "--no-verify", "--allow-dirty", "--quiet"]).env("CARGO_TARGET_DIR", target);
    package.args(packages.iter().flat_map(|(name, _)| ["--package", name]));
    assert!(package.current_dir(root()).status().unwrap().success());
    for (name, version) in packages {
        let archive = target.join(format!("package/{name}-{version}.crate"));
        // Cargo builds a crate of a registry once per version and path, so changed content needs another path.
        let folder = crates.join(format!("{name}-{:x}", source_hash(&archive)));
        std::fs::create_dir_all(&folder).unwrap();
        let mut unpack = Command::new("tar");
        unpack.args(["--strip-components=1", "-xzf"]).arg(&archive).arg("-C").arg(&folder);
        assert!(unpack.status().unwrap().success());
        accept(&folder);
    }
}

/// Hashes the files of a packaged crate, except those that change with unrelated commits.
fn source_hash(archive: &Path) -> u64 {
    let mut print = Command::new("tar");
    print.args(["--exclude=.cargo_vcs_info.json", "--exclude=Cargo.lock", "-xzOf"]).arg(archive);
    hash(print.output().unwrap().stdout)
}

fn hash(value: impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

fn metadata(arguments: &[&str]) -> Value {
    let mut command = cargo();
    command.args(["metadata", "--format-version=1"]).args(arguments).current_dir(root());
    serde_json::from_slice(&command.output().unwrap().stdout).unwrap()
}

/// Cargo expects a list of checksums in each crate of a folder; none of them is required.
fn accept(folder: &Path) {
    std::fs::write(folder.join(".cargo-checksum.json"), r#"{"files":{}}"#).unwrap();
}
