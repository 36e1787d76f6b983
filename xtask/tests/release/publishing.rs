//! `.ci/publish` with the real cargo, and a registry on loopback.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;

use counterpart_test_support::components::component;
use counterpart_test_support::root;

use crate::registry::Reply::{Accept, Limit, Refuse};
use crate::registry::{Registry, Reply};
use crate::{isolated, new_folder, output, write};

const REPOSITORY: &str = "https://git.example/owner/counterpart";
const ALL: [&str; 3] = ["tiny-base", "tiny-middle", "tiny-cli"];

const WORKSPACE: &str = "[workspace]
resolver = '3'
members = ['base', 'codegen/cli', 'middle', 'private']

[profile.release]
codegen-units = 1

[profile.release.package]
tiny-base.opt-level = 's'

[profile.image]
inherits = 'release'
";

/// A repository with the crates [`ALL`], of which each depends on the one before it.
struct Release {
    folder: PathBuf,
    registry: Registry,
}

impl Release {
    /// `code` is that of each library.
    fn new(name: &str, code: &str, replies: &[Reply]) -> Option<Self> {
        component("COUNTERPART_JQ")?;
        let folder = new_folder(name);
        let release = Self { registry: Registry::start(&folder, replies), folder };

        let source = release.folder.join("source");
        let package = |name: &str, rest: &str| {
            format!("[package]\nname = 'tiny-{name}'\nversion = '0.1.0'\nedition = '2024'\n{rest}")
        };
        let needs = |name: &str, up: &str| {
            format!(
                "[dependencies]\n\
                 tiny-{name} = {{ path = '{up}/{name}', version = '0.1.0', registry = 'loopback' }}\n"
            )
        };
        for (name, folder, rest) in [
            ("cli", "codegen/cli", needs("middle", "../..")),
            ("base", "base", String::new()),
            ("middle", "middle", needs("base", "..")),
            ("private", "private", "publish = false".to_owned()),
        ] {
            write(&source, &format!("{folder}/Cargo.toml"), &package(name, &rest));
            write(&source, &format!("{folder}/src/lib.rs"), code);
        }
        write(&source, "Cargo.toml", WORKSPACE);

        // Notes how long it was asked to wait, and returns at once.
        write(&release.folder, "bin/sleep", "#!/bin/sh\necho \"$1\" >>\"$0.log\"\n");
        let executable = fs::Permissions::from_mode(0o755);
        fs::set_permissions(release.folder.join("bin/sleep"), executable).unwrap();

        let commit = "cargo generate-lockfile --offline && git init && git add . && \
                      git -c user.name=a -c user.email=a@localhost commit --no-gpg-sign -m crates";
        output(release.command("sh").args(["-c", commit]));
        Some(release)
    }

    fn command(&self, program: impl Into<PathBuf>) -> Command {
        let path = format!("{}/bin:{}", self.folder.display(), std::env::var("PATH").unwrap());
        let mut command = isolated(program.into(), &self.folder);
        command.env("PATH", path).env("CARGO_REGISTRIES_LOOPBACK_TOKEN", "token");
        command.env("CARGO_REGISTRIES_LOOPBACK_INDEX", format!("sparse+{}/", self.registry.url));
        command
    }

    fn publish(&self, action: &str) -> Command {
        let mut command = self.command(root().join(".ci/publish"));
        command.args([action, "loopback", REPOSITORY]);
        command
    }

    fn published(&self) -> Vec<String> {
        let crates = self.registry.published();
        crates.iter().map(|metadata| metadata["name"].as_str().unwrap().to_owned()).collect()
    }

    fn waits(&self) -> Vec<u32> {
        let log = fs::read_to_string(self.folder.join("bin/sleep.log")).unwrap_or_default();
        log.lines().map(|seconds| seconds.parse().unwrap()).collect()
    }
}

#[test]
fn one_run_waits_as_often_as_the_registry_asks() {
    let replies = [Accept, Limit, Limit, Refuse(429), Limit, Accept, Refuse(502), Limit];
    let Some(release) = Release::new("limited", "", &replies) else { return };
    output(&mut release.publish("verify"));
    assert_eq!(release.published(), [""; 0]);

    output(&mut release.publish("upload"));
    assert_eq!(release.published(), ALL);
    assert!(release.registry.published().iter().all(|it| it["repository"] == REPOSITORY));
    assert_eq!(output(release.command("git").args(["status", "--porcelain"])), "");

    // Without a time from the registry, the wait is a minute.
    let is_until_named_time = release.waits().into_iter().map(|wait| (61..=605).contains(&wait));
    assert_eq!(is_until_named_time.collect::<Vec<_>>(), [true, true, false, true, false, true]);
}

/// The code does not compile, so an upload that succeeds has compiled nothing.
#[test]
fn the_next_run_resumes_without_compiling() {
    let replies = [Accept, Refuse(403), Refuse(403), Refuse(403)];
    let Some(release) = Release::new("resumed", "no Rust", &replies) else { return };
    let verified = release.publish("verify").output().unwrap();
    assert!(!verified.status.success());
    assert!(String::from_utf8_lossy(&verified.stderr).contains("could not compile"));

    assert!(!release.publish("upload").output().unwrap().status.success());
    assert_eq!(release.published(), ALL[..1]);

    for action in ["upload", "upload", "verify"] {
        output(&mut release.publish(action));
        assert_eq!(release.published(), ALL);
    }
}

#[test]
fn the_command_is_published_with_the_release_profile() {
    let Some(release) = Release::new("profile", "", &[]) else { return };
    for name in ALL {
        output(release.publish("upload").arg(name));
    }

    // The registry keeps the last upload in this file.
    let mut tar = release.command("tar");
    let manifest = output(tar.args(["-xzOf", "../upload.crate", "tiny-cli-0.1.0/Cargo.toml"]));
    let profiles = &manifest[manifest.find("[profile").unwrap()..];
    assert_eq!(
        profiles,
        "[profile.release]\ncodegen-units = 1\n\n\
         [profile.release.package.tiny-base]\nopt-level = \"s\"\n"
    );
}

#[test]
fn one_crate_is_published_alone() {
    let Some(release) = Release::new("alone", "", &[]) else { return };
    assert!(!release.publish("upload").arg("tiny-private").output().unwrap().status.success());
    output(release.publish("upload").arg("tiny-base"));
    assert_eq!(release.published(), ["tiny-base"]);
}
