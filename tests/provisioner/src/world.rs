//! A folder in which both programs run.

use std::fmt::Display;
use std::fs::File;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitStatus, Stdio};

use counterpart_test_support::programs::Program;
use counterpart_test_support::wait::eventually_blocking;
use serde_json::Value;

use crate::programs;

/// The catalogue entry of directories.
const DIRECTORY: &str = "
- kind: managed-resource
  type: directory
  provisioner: http://ADDRESS
  settings:
    type: object
    additionalProperties: false
    required: [mode]
    properties: {mode: {type: string, pattern: '^7[0-7][0-7]$'}, note: {type: string}}
  outputs: {type: object, required: [path], properties: {path: {type: string}}}
";

#[derive(Debug)]
pub struct World {
    folder: tempfile::TempDir,
}

impl World {
    /// A folder with a catalogue whose provisioner is at this address.
    pub fn new(provisioner: &str) -> Self {
        let world = Self { folder: tempfile::tempdir().expect("a folder can be created") };
        world.write(
            "catalogue.yaml",
            &format!("types:{}", DIRECTORY.replace("ADDRESS", provisioner)),
        );
        world
    }

    pub fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub fn write(&self, name: &str, text: &str) {
        std::fs::write(self.file(name), text).unwrap_or_else(|error| panic!("{name}: {error}"));
    }

    /// Starts a provisioner on a free port.
    pub fn serve(&self, arguments: &[&str]) -> Provisioner {
        let mut command = self.command(programs::provisioner());
        Provisioner::start(
            command.args(["serve", "--listen", "127.0.0.1:0"]).args(arguments),
            &self.file("serve.log"),
        )
    }

    /// `counterpart-provisioner check`, ready to be started in the folder.
    pub fn kit(&self, address: impl Display) -> Command {
        let mut command = self.command(programs::provisioner());
        // Large request bodies of `curl` commands are written there.
        command.args(["check", &format!("http://{address}")]).env("TMPDIR", self.folder.path());
        command
    }

    pub fn read(&self, name: &str) -> String {
        std::fs::read_to_string(self.file(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
    }

    /// The number of entries of a folder, not counting its `.gitignore`.
    pub fn count(&self, name: &str) -> usize {
        let entries = std::fs::read_dir(self.file(name));
        let entries = entries.unwrap_or_else(|error| panic!("{name}: {error}"));
        entries.flatten().filter(|entry| entry.file_name() != ".gitignore").count()
    }

    /// `counterpart-control`, ready to be started in the folder.
    pub fn control(&self, arguments: &[&str]) -> Command {
        let mut command = self.command(programs::control());
        command.args(arguments);
        command
    }

    /// Runs `counterpart-control`. Returns the exit code, standard output and standard error.
    pub fn run(&self, arguments: &[&str]) -> (i32, String, String) {
        let output = self.control(arguments).output().expect("the program starts");
        let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let code = output
            .status
            .code()
            .unwrap_or_else(|| panic!("{arguments:?} ended with {}", output.status));
        (code, text(&output.stdout), text(&output.stderr))
    }

    /// Runs a command that must succeed, and returns its result.
    pub fn json(&self, arguments: &[&str]) -> Value {
        let (code, output, errors) = self.run(&[arguments, &["--json"]].concat());
        assert_eq!(code, 0, "{arguments:?}: {output}{errors}");
        serde_json::from_str(&output)
            .unwrap_or_else(|error| panic!("{arguments:?}: {error}: {output}"))
    }

    fn command(&self, program: &Path) -> Command {
        let mut command = Command::new(program);
        command.current_dir(self.folder.path()).stdin(Stdio::null());
        command
    }
}

/// A running provisioner. Dropping it kills the process.
#[derive(Debug)]
pub struct Provisioner {
    program: Program,
    address: SocketAddr,
}

impl Provisioner {
    /// Starts a program that prints `listening on http://ADDRESS`.
    pub fn start(command: &mut Command, log: &Path) -> Self {
        let errors = File::create(log).expect("a log can be written");
        let mut program = Program::start(command.stdout(Stdio::piped()).stderr(errors));
        let address = program.read_address().unwrap_or_else(|line| {
            panic!(
                "the provisioner does not listen: {line}{}",
                std::fs::read_to_string(log).unwrap_or_default()
            )
        });
        Self { program, address: address.parse().expect("an address with a port") }
    }

    pub fn id(&self) -> u32 {
        self.program.id()
    }

    pub fn wait(&mut self) -> ExitStatus {
        eventually_blocking("the provisioner exits", || self.program.try_wait().ok().flatten())
    }

    pub fn address(&self) -> SocketAddr {
        self.address
    }
}
