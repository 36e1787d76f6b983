//! Mounts small and read-only disks that only one test sees.

use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{ChildStdout, Command, Stdio};

use crate::programs::Program;

/// A shell in a mount namespace of its own, which ends with the shell.
#[derive(Debug)]
pub struct Namespace {
    shell: Program,
    answers: BufReader<ChildStdout>,
    folder: PathBuf,
}

impl Namespace {
    /// Mounts a disk of this size in the folder. `None` if the system does not allow it: it needs
    /// `unshare` from util-linux and user namespaces.
    #[must_use]
    pub fn with_disk(folder: &Path, kilobytes: u32) -> Option<Self> {
        let mut command = Command::new("unshare");
        command.args(["--map-root-user", "--mount", "sh"]).current_dir(folder);
        let spawned =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn();
        let mut shell = Program::from(spawned.ok()?);
        let answers = BufReader::new(shell.stdout.take()?);
        let mut namespace = Self { shell, answers, folder: folder.to_owned() };
        std::fs::create_dir_all(folder.join("disk")).ok()?;
        namespace
            .run(&format!("mount -t tmpfs -o size={kilobytes}k tmpfs disk"))
            .then_some(namespace)
    }

    /// Runs a shell command in the namespace and returns whether it succeeds.
    pub fn run(&mut self, line: &str) -> bool {
        let Some(input) = self.shell.stdin.as_mut() else { return false };
        let sent = writeln!(input, "if {line} >/dev/null; then echo yes; else echo no; fi")
            .and_then(|()| input.flush());
        let mut answer = String::new();
        sent.is_ok() && self.answers.read_line(&mut answer).is_ok() && answer.trim() == "yes"
    }

    /// Changes a command so that it runs in the namespace.
    #[must_use]
    pub fn within(&self, command: &Command) -> Command {
        let mut entering = Command::new("nsenter");
        entering.args([
            "--user",
            "--mount",
            "--preserve-credentials",
            "--target",
            &self.shell.id().to_string(),
        ]);
        entering
            .args(["sh", "-c", r#"cd "$0" && exec "$@""#])
            .arg(&self.folder)
            .arg(command.get_program());
        entering.args(command.get_args()).env_clear();
        // `env_clear` has removed `PATH`, which `nsenter` and the shell need.
        entering.env("PATH", std::env::var_os("PATH").unwrap_or_default());
        entering.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
        entering
    }
}
