//! Fills the disk or stops a system at each phase of an OpenTofu apply, and checks that no resource
//! is silently created twice or left behind.
//!
//! The module's resources append to a ledger outside the disk, which stands in for the cloud. The
//! module and a wrapper around `tofu` run a hook at each phase, where a test can plant one fault.

use std::fs::{self, Permissions};
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::components::skip;
use crate::namespace::Namespace;
use crate::random::sample_or_all;
use crate::wait::eventually_blocking;

/// `gate` prints enough to cut off the log before `second` starts, and makes the state grow.
const MODULE: &str = r#"
resource "terraform_data" "first" {
  triggers_replace = VERSION
  provisioner "local-exec" { command = "echo terraform_data.first >>ROOT/ledger" }
  provisioner "local-exec" {
    when    = destroy
    command = "touch ROOT/deleted; phase=deleting; . ROOT/hook"
  }
}
resource "terraform_data" "gate" {
  triggers_replace = [terraform_data.first.id, format("%VERSION0000s", "")]
  provisioner "local-exec" { command = "phase=creating; . ROOT/hook; seq 20" }
}
resource "terraform_data" "second" {
  triggers_replace = terraform_data.gate.id
  provisioner "local-exec" { command = "echo terraform_data.second >>ROOT/ledger" }
}
resource "terraform_data" "last" {
  triggers_replace = terraform_data.second.id
  provisioner "local-exec" { command = "phase=saving; . ROOT/hook" }
}
"#;

const HOOK: &str = "if mv ROOT/at-$phase ROOT/fault 2>/dev/null; then . ROOT/fault; fi\n";

const WRAPPER: &str = r#"#!/bin/sh
phase=$1; . ROOT/hook
[ "$1" = apply ] && [ -e ROOT/at-applied ] || exec PROGRAM "$@"
PROGRAM "$@" || exit
phase=applied; . ROOT/hook
"#;

const FILL: &str = "cat /dev/zero >ROOT/disk/ballast 2>/dev/null || true";
const PAUSE: &str = "while [ -e ROOT/fault ]; do sleep 0.05; done";

/// The change that a fault interrupts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Change {
    Create,
    Replace,
    Destroy,
}

/// A provisioner or plugin host that applies `module` and keeps OpenTofu's files in `disk`.
pub trait System {
    /// Makes a change, and returns the error message if it fails.
    fn run(&self, faults: &Faults, change: Change) -> Result<(), String>;

    /// Starts a change as a container's first process, and sends that process `signal` with
    /// [`Faults::stop_at_hook`]. Afterward, the system is ready for the next change.
    fn stop_during(&mut self, faults: &Faults, change: Change, signal: &str);

    /// Empties the list of unrecorded resources that the system has besides `unrecorded.txt`.
    fn declare_absent(&self, _: &Faults) {}
}

/// Returns the changes and phases to test: one in CI, and all of them in a soak run.
#[must_use]
pub fn cases() -> Vec<(Change, &'static str)> {
    let creation = ["init", "plan", "apply", "creating", "saving", "applied"];
    let mut all = creation.map(|phase| (Change::Create, phase)).to_vec();
    all.extend(["deleting", "creating", "saving", "applied"].map(|phase| (Change::Replace, phase)));
    all.extend(["apply", "deleting", "applied"].map(|phase| (Change::Destroy, phase)));
    sample_or_all(vec![(Change::Create, "creating")], all)
}

/// A test's directory, with the module in `module` and a small disk in `disk`.
#[derive(Debug)]
pub struct Faults {
    root: PathBuf,
    namespace: Namespace,
}

impl Faults {
    /// Returns `None` if user namespaces aren't available.
    #[must_use]
    pub fn new(root: &Path, tofu: &Path) -> Option<Self> {
        let Some(namespace) = Namespace::with_disk(root, 2048) else {
            skip("`unshare` from util-linux, and user namespaces");
            return None;
        };

        let faults = Self { root: root.to_owned(), namespace };
        faults.write("hook", HOOK);
        faults.write("hooked-tofu", &WRAPPER.replace("PROGRAM", &tofu.to_string_lossy()));
        faults.write_module("1");
        Some(faults)
    }

    /// Wraps a command so that it sees the disk and runs as the first process of a PID namespace.
    #[must_use]
    pub fn contain(&self, command: &Command) -> Command {
        let mut first = Command::new("unshare");
        first.args(["--pid", "--mount-proc", "--kill-child"]);
        first.arg(command.get_program()).args(command.get_args());
        first.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        self.namespace.within(first.env("COUNTERPART_TOFU", self.root.join("hooked-tofu")))
    }

    /// Waits for the hook, then signals the first process of a [container](Self::contain).
    ///
    /// # Panics
    ///
    /// If the container has already ended.
    pub fn stop_at_hook(&self, container: u32, signal: &str) {
        eventually_blocking("the hook runs", || self.root.join("fault").exists());
        let status = format!("grep -ls '^PPid:.{container}$' /proc/[0-9]*/status");
        let script = format!("kill -s {signal} $({status} | cut -d/ -f3)");
        let sent = Command::new("sh").args(["-c", &script]).status();
        assert!(sent.is_ok_and(|status| status.success()), "{script}");
    }

    /// Fills the disk during a change, frees it, and retries.
    ///
    /// # Panics
    ///
    /// Unless the retry succeeds or names every new resource, without creating any again.
    pub fn check_full_disk(&mut self, system: &impl System, (change, phase): (Change, &str)) {
        self.plant(system, (change, phase), FILL);
        if let Err(error) = system.run(self, change) {
            assert!(error.contains("No space left on device"), "{change:?} {phase}: {error}");
            // A retry on the full disk mustn't destroy the evidence.
            _ = system.run(self, change);
        }
        assert!(self.namespace.run("rm disk/ballast"), "{change:?} never reached {phase}");

        let Err(refusal) = system.run(self, change) else {
            return self.check_complete(system, (change, phase));
        };
        let context = format!("{change:?} {phase}: {refusal}");
        assert!(change != Change::Destroy && refusal.contains("unrecorded.txt"), "{context}");
        // If the disk fills up just as OpenTofu starts, nothing proves that it created nothing.
        let created = if phase == "apply" { 0 } else { 2 };
        assert_eq!(self.ledger().lines().count(), created, "{context}");
        assert!(self.ledger().lines().all(|address| refusal.contains(address)), "{context}");
        let removal = system.run(self, Change::Destroy);
        assert!(removal.is_err_and(|error| error.contains("unrecorded.txt")), "{context}");

        // The operator deletes the resources, and then the list instead of using `recover`.
        self.write("ledger", "");
        assert!(self.namespace.run("find disk -name unrecorded.txt -delete"));
        system.declare_absent(self);
        assert_eq!(system.run(self, change), Ok(()), "{context}");
        self.check_complete(system, (change, phase));
    }

    /// Stops the system during a change, and retries.
    ///
    /// # Panics
    ///
    /// Unless the retry succeeds without creating anything again.
    pub fn check_stop(&self, system: &mut impl System, case: (Change, &str), signal: &str) {
        self.plant(system, case, PAUSE);
        system.stop_during(self, case.0, signal);
        assert_eq!(system.run(self, case.0), Ok(()), "{case:?}");
        self.check_complete(system, case);
    }

    fn plant(&self, system: &impl System, (change, phase): (Change, &str), fault: &str) {
        if change != Change::Create {
            assert_eq!(system.run(self, Change::Create), Ok(()));
        }
        if change == Change::Replace {
            self.write_module("2");
        }
        self.write(&format!("at-{phase}"), fault);
    }

    /// Checks that each resource was created once, and that a removal finds the resources.
    fn check_complete(&self, system: &impl System, case: (Change, &str)) {
        assert_eq!(self.ledger(), "terraform_data.first\nterraform_data.second\n", "{case:?}");
        let deleted = self.root.join("deleted");
        if case.0 != Change::Destroy {
            _ = fs::remove_file(&deleted);
            assert_eq!(system.run(self, Change::Destroy), Ok(()), "{case:?}");
        }
        assert!(deleted.exists(), "{case:?}");
    }

    fn write_module(&self, version: &str) {
        self.write("module/main.tf", &MODULE.replace("VERSION", version));
        self.write("ledger", "");
    }

    fn ledger(&self) -> String {
        fs::read_to_string(self.root.join("ledger")).expect("the ledger exists")
    }

    fn write(&self, name: &str, text: &str) {
        let path = self.root.join(name);
        fs::write(&path, text.replace("ROOT", &self.root.to_string_lossy()))
            .and_then(|()| fs::set_permissions(&path, Permissions::from_mode(0o700)))
            .expect("the test's directory is writable");
    }
}
