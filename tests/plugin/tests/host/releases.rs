//! Releases as people make them, and the lock file.

mod cosign;
mod locking;
mod own;
mod private;

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use counterpart_test_signing::release::{PLATFORM, digest, for_linux};
use counterpart_test_signing::{Authority, Signer};
use counterpart_test_support::programs::program;
use nix::sys::signal::Signal;
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::world::{EXAMPLE, World, signal};

const SIGNER: Signer<'_> =
    Signer { identity: "a@example.com", issuer: "https://accounts.example.com" };
const NAMED_SIGNER: &str = "--identity a@example.com --issuer https://accounts.example.com";

/// A project without an installed provider. Unlike a [`World`], it passes no option by itself.
struct Checkout {
    folder: TempDir,
}

impl Checkout {
    fn new() -> Self {
        let checkout = Self { folder: tempfile::tempdir().unwrap() };
        checkout.write(
            "counterpart.yaml",
            "project: shop\nenvironments: {staging: {}}\ntarget: {example: {size: 1}}\n",
        );
        checkout
    }

    /// With the trust root of this authority in `root.json`.
    fn trusting(authority: &Authority) -> Self {
        let checkout = Self::new();
        checkout.write("root.json", authority.trust_root());
        checkout
    }

    /// Another checkout with the files that are committed.
    fn fresh_clone(&self) -> Self {
        let clone = Self::new();
        for name in
            ["providers.lock.json", "root.json"].into_iter().filter(|name| self.path(name).exists())
        {
            fs::copy(self.path(name), clone.path(name)).unwrap();
        }
        clone
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::write(self.path(name), content).unwrap();
    }

    fn write_signed(&self, name: &str, content: &[u8], authority: &Authority, signer: Signer<'_>) {
        self.write(name, content);
        self.write(&format!("{name}.sigstore.json"), authority.sign(content, signer));
    }

    fn entry(&self) -> Value {
        let lock: Value =
            serde_json::from_slice(&fs::read(self.path("providers.lock.json")).unwrap()).unwrap();
        lock["providers"]["example"].clone()
    }

    fn lock(&self, entry: &Value) {
        self.write("providers.lock.json", json!({ "providers": { "example": entry } }).to_string());
    }

    fn command(&self, line: &str) -> Command {
        let mut command = Command::new(program("counterpart-plugins"));
        command.current_dir(self.folder.path()).args(line.split_whitespace()).stdin(Stdio::null());
        command
    }

    /// Returns all that the command prints, with single spaces. A failure must leave the lock file
    /// as it was.
    #[track_caller]
    fn expect(&self, code: i32, line: &str) -> String {
        let before = fs::read(self.path("providers.lock.json")).ok();
        let output = self.command(line).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(code), "{line}: {text}");
        assert!(code == 0 || fs::read(self.path("providers.lock.json")).ok() == before, "{line}");
        text.lines()
            .map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ") + "\n")
            .collect()
    }

    #[track_caller]
    fn prints(&self, code: i32, line: &str, expected: &[&str]) {
        let text = self.expect(code, line);
        for part in expected {
            assert!(text.contains(part), "{line}: no `{part}` in:\n{text}");
        }
    }
}

/// A build of the provider `example` 1.2.3. Builds with other notes have other digests.
fn build(note: &str) -> Vec<u8> {
    [fs::read(EXAMPLE).unwrap(), note.into()].concat()
}

/// The entry for an executable that is signed by [`SIGNER`].
fn entry_for(program: &[u8]) -> Value {
    json!({
        "version": "1.2.3",
        "protocol": 1,
        "signer": { "identity": SIGNER.identity, "issuer": SIGNER.issuer },
        "trust_root": "root.json",
        "sha256": { PLATFORM: digest(program) },
    })
}

#[test]
fn without_providers_nothing_is_reported_as_done() {
    let checkout = Checkout::new();
    for line in ["install", "verify", "verify --file missing/x.yaml"] {
        checkout.prints(2, line, &["providers.lock.json` does not exist"]);
    }
    checkout.prints(2, "prune", &["nothing was deleted"]);
    checkout.write("providers.lock.json", r#"{"providers": {}}"#);
    checkout.prints(2, "verify", &["doesn't list any providers"]);
    checkout.prints(2, "uninstall example", &["doesn't list the provider `example`"]);
}

#[test]
fn advice_fits_the_problem() {
    let authority = Authority::new();
    let program = for_linux("");
    let checkout = Checkout::trusting(&authority);
    checkout.lock(&entry_for(&program));
    let fresh = checkout.expect(1, "validate");
    assert!(
        fresh.ends_with("; to install the locked release, run `counterpart-plugins install`\n"),
        "{fresh}"
    );

    checkout.write_signed("example", &program, &authority, SIGNER);
    checkout.expect(0, "install example");
    let long = checkout.path(&"t".repeat(63));
    fs::create_dir(&long).unwrap();
    let problem = String::from_utf8(
        checkout.command("validate").env("TMPDIR", long).output().unwrap().stderr,
    )
    .unwrap();
    assert!(problem.ends_with("set `TMPDIR` to a shorter path\n"), "{problem}");
}

#[test]
fn a_file_that_is_too_large_is_refused_by_its_size() {
    let checkout = Checkout::new();
    fs::File::create(checkout.path("large")).unwrap().set_len(3 << 30).unwrap();
    checkout.prints(
        1,
        "install large",
        &["its size is 3221225472 bytes, which is more than 2 GiB"],
    );
}

/// This is how providers start on macOS.
#[test]
fn a_copy_in_a_folder_stays_until_the_provider_ends() {
    let mut world = World::new();
    world.set("COUNTERPART_PROVIDER_COPY", "folder");
    world.set("EXAMPLE_WAIT", "apply");
    let host = world.command(&["apply", "staging"]).spawn().unwrap();
    let provider = world.recorded("apply ");
    let copy = fs::read_link(format!("/proc/{provider}/exe")).unwrap();
    let is_kept = copy.starts_with(world.path("tmp")) && copy.exists();
    signal(&host.id().to_string(), Signal::SIGINT);
    world.finish(host);
    assert!(is_kept, "{}", copy.display());
    assert!(!copy.exists());
}
