//! Runs commands as a user who has Rust and the command `counterpart`, but no checkout of this
//! repository.
//!
//! ```text
//! let sandbox = Sandbox::with_counterpart();
//! sandbox.run("counterpart new example --template provisioner");
//! sandbox.reuse_dependencies("example");
//! sandbox.run("cd example && cargo test && cargo build");
//! let program = sandbox.program("example");
//! ```

#![allow(clippy::unwrap_used, clippy::missing_panics_doc, reason = "a test fails by a panic")]

use std::fs::File;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};

use crate::cargo::{remove_package_variables, shared_target};
use crate::dependencies::{self, Runtimes};
use crate::{packaged, programs, root};

/// Where the command and the libraries come from. `cargo xtask release-check` selects it with
/// `COUNTERPART_INSTALL`.
#[derive(Debug, PartialEq, Eq)]
enum Installation {
    /// The command that the workspace has built, and packaged libraries.
    Built,
    /// `cargo install` from packaged crates.
    Packaged,
    /// `cargo install` from the repository at this URL.
    Git(String),
}

impl Installation {
    fn from_environment() -> Self {
        match std::env::var("COUNTERPART_INSTALL") {
            Err(_) => Self::Built,
            Ok(source) if source == "packaged" => Self::Packaged,
            Ok(url) => Self::Git(url),
        }
    }
}

/// An empty folder outside the workspace.
///
/// A target folder has one sandbox at a time: creating another, in any process, blocks until this
/// one is dropped.
#[derive(Debug)]
pub struct Sandbox {
    /// Contains the folder of the user's commands, `bin`, and the configuration of cargo.
    home: PathBuf,
    folder: PathBuf,
    /// Lasts from run to run.
    cache: PathBuf,
    installation: Installation,
    _lock: File,
}

impl Sandbox {
    pub fn with_counterpart() -> Self {
        let cache = shared_target().with_file_name("sandbox");
        std::fs::create_dir_all(&cache).unwrap();
        let lock = File::create(cache.join("lock")).unwrap();
        lock.lock().unwrap();

        // Outside the repository, since cargo would look for the workspace of a crate inside it.
        let home =
            std::env::temp_dir().join(format!("counterpart-sandbox-{:x}", packaged::hash(&cache)));
        let _ = std::fs::remove_dir_all(&home);
        for folder in ["visit", "bin", ".cargo"] {
            std::fs::create_dir_all(home.join(folder)).unwrap();
        }
        let installation = Installation::from_environment();
        let sandbox = Self { folder: home.join("visit"), home, cache, installation, _lock: lock };
        sandbox.install();
        sandbox
    }

    fn install(&self) {
        match &self.installation {
            Installation::Built => {
                self.patch_registry();
                // A copy: inside a checkout, the command would make projects depend on that
                // checkout.
                self.run(&format!("cp '{}' ../bin", programs::program("counterpart").display()));
            }
            Installation::Packaged => {
                let source = self.patch_registry();
                let config = self.home.join(".cargo/config.toml");
                // Cargo refuses to install from a folder inside another workspace.
                self.run(&format!("cp -R '{}' ../cli", source.display()));
                self.run(&format!(
                    "cargo install --debug --config '{}' --path ../cli",
                    config.display()
                ));
            }
            Installation::Git(url) => {
                self.run(&format!("cargo install --debug --locked --git '{url}' counterpart-cli"));
            }
        }
    }

    /// Puts the packaged crates in the place of published ones. Returns the folder of the command's
    /// crate.
    fn patch_registry(&self) -> PathBuf {
        let folders = packaged::unpack_all(&self.cache.join("crates"));
        let mut config = "[patch.crates-io]\n".to_owned();
        for (name, folder) in &folders {
            config += &format!("{name}.path = {:?}\n", folder.display().to_string());
        }
        std::fs::write(self.home.join(".cargo/config.toml"), config).unwrap();
        folders["counterpart-cli"].clone()
    }

    /// Lets a project use the [third-party crates of the workspace](dependencies). A release check
    /// leaves it unchanged.
    pub fn reuse_dependencies(&self, project: &str) {
        if self.installation == Installation::Built {
            self.edit(&format!("{project}/Cargo.toml"), |text| {
                dependencies::without_profile_overrides(text)
                    + &dependencies::manifest_table_with(Runtimes::Packaged)
            });
            std::fs::copy(root().join("Cargo.lock"), self.folder.join(project).join("Cargo.lock"))
                .unwrap();
        }
    }

    /// The folder in which commands start.
    pub fn folder(&self) -> &Path {
        &self.folder
    }

    /// The path of a program that cargo has built in the sandbox.
    pub fn program(&self, name: &str) -> PathBuf {
        self.cache.join("target/debug").join(name)
    }

    /// Prepares a shell command, for callers that add variables or start it in the background.
    pub fn command(&self, line: &str) -> Command {
        let path =
            format!("{}:{}", self.home.join("bin").display(), std::env::var("PATH").unwrap());
        let mut command = Command::new("sh");
        command.args(["-c", line]).current_dir(&self.folder).env("PATH", path);
        remove_package_variables(&mut command);
        command
            .env("CARGO_INSTALL_ROOT", &self.home)
            .env("CARGO_TARGET_DIR", self.cache.join("target"));
        command
            .env("CARGO_INCREMENTAL", "0")
            .env("CARGO_PROFILE_DEV_DEBUG", "0")
            .env("CARGO_TERM_COLOR", "never");
        if self.installation == Installation::Built {
            command
                .env("CARGO_BUILD_BUILD_DIR", dependencies::build_folder())
                .env("CARGO_NET_OFFLINE", "true");
        }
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
