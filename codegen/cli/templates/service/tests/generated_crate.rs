//! Checks that the generated crate matches the contract, which the compiler never reads.

use std::io::{self, Write};
use std::process::Command;

#[test]
fn the_generated_crate_is_up_to_date() -> io::Result<()> {
    // Another version of the CLI may generate different code for the same contract.
    let runtime = version(Command::new(env!("CARGO")).args(["pkgid", "my-runtime"]));
    let reason = match version(Command::new("counterpart").arg("--version")) {
        None => Some("`counterpart` isn't installed".to_owned()),
        Some(cli) if Some(&cli) == runtime.as_ref() => None,
        Some(cli) => Some(format!("`counterpart` {cli} isn't the runtime's version")),
    };
    if let Some(reason) = reason {
        // Unlike `eprintln!`, this is shown even though the test passes.
        return writeln!(io::stderr(), "note: the generated crate wasn't checked: {reason}");
    }

    let check = Command::new("counterpart").args(["generate", "--check"]).output()?;
    assert!(
        check.status.success(),
        "the crate is out of date, or its contract has errors; fix any errors below, and run \
         `counterpart generate --handlers`\n\n{}",
        String::from_utf8_lossy(&check.stderr)
    );
    Ok(())
}

/// Returns the version at the end of a command's output.
fn version(command: &mut Command) -> Option<String> {
    let output = String::from_utf8(command.output().ok()?.stdout).ok()?;
    output.trim().rsplit([' ', '@', '#']).next().map(str::to_owned)
}
