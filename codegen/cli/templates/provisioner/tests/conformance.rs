//! Starts the provisioner and checks that it follows every rule of the provisioner API.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

use counterpart_provisioner_kit::{Run, check};

#[test]
fn the_provisioner_conforms() {
    let folder = tempfile::tempdir().unwrap();
    let mut command = Command::new(env!("CARGO_BIN_EXE_my-project"));
    command.args(["--listen", "127.0.0.1:0"]).current_dir(&folder);
    // Remove the `.stderr(...)` call to see the provisioner's logs.
    let mut provisioner = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().unwrap();
    let mut line = String::new();
    BufReader::new(provisioner.stdout.as_mut().unwrap()).read_line(&mut line).unwrap();
    let url = line.trim().strip_prefix("listening on ").expect("the provisioner starts");

    let exit_code = check(&Run { fixture: Some("conformance.yaml".into()), ..Run::new(url) });
    provisioner.kill().unwrap();
    provisioner.wait().unwrap();
    assert_eq!(exit_code, Ok(0));
}
