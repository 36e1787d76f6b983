//! A folder with a configuration and an installed provider, and the program that uses them.
//!
//! Whatever the program prints or stores is searched for secrets, and no test may leave a process
//! or a socket.

use std::collections::BTreeMap;
use std::fs::{self, Permissions};
use std::io::Read;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::{Arc, LazyLock, Mutex};

use counterpart_test_signing::{Authority, Signer};
use counterpart_test_support::programs::program;
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::{Signal, kill};
use nix::unistd::Pid;
use serde_json::Value;
use tempfile::TempDir;

/// A secret in the configuration, which the provider repeats in every message.
pub(crate) const PASSWORD: &str = "correct-horse-battery";
/// A secret in the state of the provider. It is also an output.
pub(crate) const KEY: &str = "key-in-the-state";

const SIGNER: Signer<'_> =
    Signer { identity: "release@example.com", issuer: "https://accounts.example.com" };

static PROGRAM: LazyLock<PathBuf> = LazyLock::new(|| program("counterpart-plugins"));
pub(crate) static LOCAL: LazyLock<PathBuf> = LazyLock::new(|| program("counterpart-plugin-local"));
pub(crate) const EXAMPLE: &str = env!("CARGO_BIN_EXE_counterpart-test-provider");

/// Each provider is installed by the first test that needs it. The others get a copy, which takes
/// far less time.
static INSTALLATIONS: Mutex<BTreeMap<PathBuf, Arc<[Item]>>> = Mutex::new(BTreeMap::new());

/// A file or a folder of an installation.
struct Item {
    name: PathBuf,
    permissions: Permissions,
    /// Nothing for a folder.
    content: Option<Vec<u8>>,
}

impl Item {
    /// A folder comes before its content.
    fn read(world: &World, name: PathBuf) -> Vec<Self> {
        let path = world.folder.path().join(&name);
        let inside = fs::read_dir(&path)
            .into_iter()
            .flatten()
            .map(|entry| name.join(entry.unwrap().file_name()));
        let inside: Vec<Self> = inside.flat_map(|name| Self::read(world, name)).collect();
        let content = path.is_file().then(|| fs::read(&path).unwrap());
        let item = Self { name, permissions: path.metadata().unwrap().permissions(), content };
        std::iter::once(item).chain(inside).collect()
    }

    fn write(&self, world: &World) {
        let path = world.folder.path().join(&self.name);
        self.content
            .as_ref()
            .map_or_else(|| fs::create_dir(&path), |content| fs::write(&path, content))
            .unwrap();
        fs::set_permissions(path, self.permissions.clone()).unwrap();
    }
}

pub(crate) struct World {
    pub(crate) folder: TempDir,
    variables: Vec<(String, String)>,
}

impl World {
    /// Installs the provider that the environment controls.
    pub(crate) fn new() -> Self {
        let settings = format!("example: {{size: 2, password: {PASSWORD}}}");
        Self::with_provider(Path::new(EXAMPLE), &settings)
    }

    /// Installs a provider, and creates a configuration with these settings.
    pub(crate) fn with_provider(provider: &Path, settings: &str) -> Self {
        let mut world = Self { folder: tempfile::tempdir().unwrap(), variables: Vec::new() };
        for (variable, name) in
            [("EXAMPLE_RECORD", "record"), ("COUNTERPART_LOCAL_ROOT", "sites"), ("TMPDIR", "tmp")]
        {
            world.set(variable, world.path(name).to_str().unwrap());
        }
        fs::create_dir(world.path("tmp")).unwrap();
        world.configure(&format!(
            "project: shop\nenvironments:\n  staging: {{region: moon-1, domain: moon.example}}\ntarget:\n  {settings}\n"
        ));
        std::os::unix::fs::symlink(provider, world.path("provider")).unwrap();
        let known = INSTALLATIONS.lock().unwrap().get(provider).cloned();
        if let Some(installation) = known {
            installation.iter().for_each(|item| item.write(&world));
        } else {
            let installation = world.install(provider).into();
            INSTALLATIONS.lock().unwrap().insert(provider.to_owned(), installation);
        }
        world
    }

    /// Signs and installs a provider, and returns what that has created.
    fn install(&self, provider: &Path) -> Vec<Item> {
        let authority = Authority::new();
        let bytes = fs::read(provider).unwrap();
        fs::write(self.path("trust-root.json"), authority.trust_root()).unwrap();
        fs::write(self.path("provider.sigstore.json"), authority.sign(&bytes, SIGNER)).unwrap();
        self.succeed(&[
            "install",
            "provider",
            "--identity",
            SIGNER.identity,
            "--issuer",
            SIGNER.issuer,
        ]);
        let names =
            ["trust-root.json", "provider.sigstore.json", "providers.lock.json", ".counterpart"];
        names.into_iter().flat_map(|name| Item::read(self, name.into())).collect()
    }

    pub(crate) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub(crate) fn configure(&self, text: &str) {
        fs::write(self.path("counterpart.yaml"), text).unwrap();
    }

    /// Sets a variable for all following commands.
    pub(crate) fn set(&mut self, name: &str, value: &str) {
        self.variables.retain(|(known, _)| known != name);
        self.variables.push((name.to_owned(), value.to_owned()));
    }

    pub(crate) fn command(&self, arguments: &[&str]) -> Command {
        let mut command = Command::new(&*PROGRAM);
        command
            .current_dir(self.folder.path())
            .args(["--trust-root", "trust-root.json"])
            .args(arguments);
        command
            .env_remove("COUNTERPART_STATE")
            .envs(self.variables.iter().map(|(name, value)| (name, value)));
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
        command
    }

    pub(crate) fn run(&self, arguments: &[&str]) -> Finished {
        self.finish(self.command(arguments).spawn().unwrap())
    }

    /// Waits for a program, and searches its output for secrets.
    pub(crate) fn finish(&self, program: Child) -> Finished {
        let finished = Finished::new(program.wait_with_output().unwrap());
        check_no_secret(&finished.text());
        check_files(self.folder.path());
        finished
    }

    /// Runs a command that has to succeed, and returns its result.
    pub(crate) fn succeed(&self, arguments: &[&str]) -> String {
        let finished = self.run(arguments);
        assert_eq!(finished.code, Some(0), "{arguments:?}: {}", finished.text());
        finished.stdout
    }

    /// Runs a command that may print secrets.
    pub(crate) fn reveal(&self, arguments: &[&str]) -> String {
        let finished = Finished::new(self.command(arguments).output().unwrap());
        assert_eq!(finished.code, Some(0), "{arguments:?}: {}", finished.text());
        finished.stdout
    }

    /// The events and the result of a command.
    pub(crate) fn json(&self, arguments: &[&str]) -> Vec<Value> {
        let lines = self.run(&[&["--json"], arguments].concat()).stdout;
        lines.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }

    /// The calls that the provider has received since the last time.
    pub(crate) fn record(&self) -> Vec<String> {
        let text = fs::read_to_string(self.path("record")).unwrap_or_default();
        let _ = fs::remove_file(self.path("record"));
        text.lines().map(str::to_owned).collect()
    }

    /// Waits until the provider has recorded a line that begins with this text, and returns the
    /// rest of it.
    pub(crate) fn recorded(&self, begin: &str) -> String {
        eventually_blocking(begin, || {
            let text = fs::read_to_string(self.path("record")).ok()?;
            text.lines().find_map(|line| line.strip_prefix(begin)).map(str::to_owned)
        })
    }

    /// Waits for the providers of a host that was killed.
    pub(crate) fn wait_for_processes(&self) {
        eventually_blocking("the end of all processes", || !self.has_processes());
    }

    /// Whether a process has this folder in its environment or in its arguments.
    fn has_processes(&self) -> bool {
        let folder = self.folder.path().to_str().unwrap();
        let processes = fs::read_dir("/proc").unwrap().flatten();
        let files = processes
            .flat_map(|process| ["environ", "cmdline"].map(|name| process.path().join(name)));
        files.flat_map(fs::read).any(|bytes| String::from_utf8_lossy(&bytes).contains(folder))
    }
}

impl Drop for World {
    fn drop(&mut self) {
        if std::thread::panicking() {
            // Some providers create more than a state.
            let _ = self
                .command(&["teardown", "staging", "--without-destroy", "--delete-backups", "--yes"])
                .output();
            return;
        }
        self.wait_for_processes();
        assert_eq!(fs::read_dir(self.path("tmp")).unwrap().count(), 0, "a socket is left");
    }
}

pub(crate) fn check_no_secret(text: &str) {
    assert!(!text.contains(PASSWORD) && !text.contains(KEY), "{text}");
}

/// Only the configuration, the executable and the database of states may contain secrets.
fn check_files(folder: &Path) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        let name = entry.file_name().into_string().unwrap();
        if path.is_dir() {
            check_files(&path);
        } else if [".db", ".db-wal"].iter().any(|end| name.ends_with(end)) {
            assert_eq!(
                entry.metadata().map_or(0, |file| file.mode() & 0o077),
                0,
                "others can read {name}"
            );
        } else if name != "counterpart.yaml" && name != "provider" {
            check_no_secret(&format!(
                "{name}: {}",
                String::from_utf8_lossy(&fs::read(path).unwrap_or_default())
            ));
        }
    }
}

/// Reads the standard error of a running program up to this text, and no further.
pub(crate) fn read_until(program: &mut Child, text: &str) {
    let mut seen = String::new();
    let mut byte = [0];
    while !seen.ends_with(text) {
        assert_eq!(
            program.stderr.as_mut().unwrap().read(&mut byte).unwrap(),
            1,
            "no `{text}` in: {seen}"
        );
        seen.push(byte[0].into());
    }
    check_no_secret(&seen);
}

pub(crate) fn signal(process: &str, signal: Signal) {
    kill(Pid::from_raw(process.parse().unwrap()), signal).unwrap();
}

#[derive(Debug)]
pub(crate) struct Finished {
    pub(crate) code: Option<i32>,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Finished {
    fn new(output: Output) -> Self {
        let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
        Self {
            code: output.status.code(),
            stdout: text(output.stdout),
            stderr: text(output.stderr),
        }
    }

    pub(crate) fn text(&self) -> String {
        format!("{}{}", self.stdout, self.stderr)
    }
}
