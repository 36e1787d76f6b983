//! Folders with a lock file and signed providers.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;
use std::time::Duration;

use counterpart_plugin_launcher::{Connection, Launcher, ProviderError, Signer, TrustRoot};
use counterpart_test_signing::Authority;
use counterpart_test_support::wait::eventually;
use serde_json::{Value, json};
use tempfile::TempDir;

pub(crate) const IDENTITY: &str = "https://git.test/faulty/release.yml@refs/tags/v1.0.0";
pub(crate) const ISSUER: &str = "https://login.test";
pub(crate) const SIGNER: counterpart_test_signing::Signer<'_> =
    counterpart_test_signing::Signer { identity: IDENTITY, issuer: ISSUER };

/// All tests of a run share an authority.
pub(crate) static AUTHORITY: LazyLock<Authority> = LazyLock::new(Authority::new);

pub(crate) fn signer() -> Signer {
    Signer { identity: IDENTITY.to_owned(), issuer: ISSUER.to_owned() }
}

/// The executable of a provider with this fault.
pub(crate) fn provider(fault: &str) -> Vec<u8> {
    with_text(env!("CARGO_BIN_EXE_counterpart-faulty-provider"), fault)
}

/// A program that reads the text that is appended to it.
pub(crate) fn with_text(program: &str, text: &str) -> Vec<u8> {
    [&*fs::read(program).unwrap(), b"\0", text.as_bytes()].concat()
}

pub(crate) fn platform() -> &'static str {
    if cfg!(target_arch = "x86_64") { "linux/amd64" } else { "linux/arm64" }
}

/// A folder with a lock file.
pub(crate) struct Folder {
    pub(crate) path: TempDir,
    pub(crate) launcher: Launcher,
}

impl Folder {
    pub(crate) fn new() -> Self {
        let path = tempfile::tempdir().unwrap();
        let trust_root = path.path().join("trust-root.json");
        fs::write(&trust_root, AUTHORITY.trust_root()).unwrap();
        let launcher =
            Launcher::new(path.path().join("lock.json"), TrustRoot::read(&trust_root).unwrap());
        Self { path, launcher: launcher.with_start_limit(Duration::from_mins(2)) }
    }

    /// Installs a program without starting it, and returns the path of its executable.
    pub(crate) fn install(&self, program: &[u8]) -> PathBuf {
        let digest = sha256(program);
        self.lock(&entry(&digest));
        self.store(&digest, program, &AUTHORITY.sign(program, SIGNER))
    }

    /// Installs a provider with this fault, which records what it could leave behind.
    pub(crate) fn with_fault(fault: &str) -> Self {
        let folder = Self::new();
        folder.install(&provider(&format!("{fault}@{}/record", folder.path.path().display())));
        folder
    }

    /// Like [`Self::refusal`], for a provider that is started. Its process and its socket must be
    /// gone afterwards.
    pub(crate) async fn failed_start(&self) -> String {
        let message = self.refusal().await;
        let record = fs::read_to_string(self.path.path().join("record")).unwrap();
        let (process, sockets) = record.split_once(' ').unwrap();
        assert!(!Path::new(sockets).exists(), "{message}");
        eventually("the end of the provider", async || !is_running(process)).await;
        message
    }

    pub(crate) fn store(&self, digest: &str, program: &[u8], bundle: &str) -> PathBuf {
        let folder = self.path.path().join(".counterpart/providers/faulty").join(digest);
        fs::create_dir_all(&folder).unwrap();
        let executable = folder.join("provider");
        fs::write(&executable, program).unwrap();
        fs::set_permissions(&executable, Permissions::from_mode(0o755)).unwrap();
        fs::write(bundle_of(&executable), bundle).unwrap();
        executable
    }

    pub(crate) fn lock_file(&self) -> PathBuf {
        self.path.path().join("lock.json")
    }

    pub(crate) fn lock(&self, entry: &Value) {
        fs::write(self.lock_file(), json!({ "providers": { "faulty": entry } }).to_string())
            .unwrap();
    }

    /// Starts a provider, which has to fail. Paths in the message are relative to the folder.
    pub(crate) async fn refusal(&self) -> String {
        let result = self.launcher.start("faulty", &[&plugin::method::APPLY]).await;
        self.message(&result.expect_err("the provider must not start"))
    }

    pub(crate) fn message(&self, error: &ProviderError) -> String {
        error.to_string().replace(&format!("{}/", self.path.path().display()), "")
    }
}

/// Starts a provider with this fault.
pub(crate) async fn started(fault: &str) -> (Folder, Connection) {
    let folder = Folder::with_fault(fault);
    let connection = folder.launcher.start("faulty", &[]).await.unwrap();
    (folder, connection)
}

pub(crate) fn bundle_of(executable: &Path) -> PathBuf {
    executable.with_file_name("provider.sigstore.json")
}

pub(crate) fn entry(digest: &str) -> Value {
    json!({
        "version": "1.0.0",
        "protocol": 1,
        "signer": { "identity": IDENTITY, "issuer": ISSUER },
        "sha256": { platform(): digest },
    })
}

pub(crate) fn sha256(content: &[u8]) -> String {
    counterpart_test_signing::sha256(content).map(|byte| format!("{byte:02x}")).concat()
}

/// Whether a process exists that is not a zombie.
pub(crate) fn is_running(process: &str) -> bool {
    let status = fs::read_to_string(format!("/proc/{process}/stat")).unwrap_or_default();
    status.rsplit(") ").next().is_some_and(|rest| !rest.is_empty() && !rest.starts_with(['Z', 'X']))
}
