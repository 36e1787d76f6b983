//! The help text. Tests with providers are in `tests/plugin/tests/host`, and use the program that
//! cargo builds for this one.

use std::process::Command;

#[test]
fn the_commands_are_listed_in_groups() {
    let output =
        Command::new(env!("CARGO_BIN_EXE_counterpart-plugins")).arg("--help").output().unwrap();
    insta::assert_snapshot!(String::from_utf8(output.stdout).unwrap());
}
