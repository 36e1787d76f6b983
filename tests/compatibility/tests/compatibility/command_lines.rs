//! The programs accept the subcommands, flags, values and variables of each release.
//!
//! A line of `command-lines.tsv` is a command line that the release accepted, and the variable of
//! its flag if it has one. With `--help` at the end, a program parses the line and does nothing
//! else.

use std::process::Command;

use counterpart_test_support::programs::program;

use crate::sample::fixture;

fn check(row: &str) -> Result<(), String> {
    let (line, variable) =
        row.split_once('\t').map_or((row, None), |(line, variable)| (line, Some(variable)));
    let words: Vec<&str> = line.split(' ').collect();
    let output = Command::new(program(words[0]))
        .args(&words[1..])
        .arg("--help")
        .env_clear()
        .output()
        .unwrap();
    if !output.status.success() {
        return Err(format!("{line}: {}", String::from_utf8_lossy(&output.stderr)));
    }
    let Some(variable) = variable else { return Ok(()) };
    let flag = words.iter().find(|word| word.starts_with("--")).unwrap();
    match variable_of(flag, &String::from_utf8_lossy(&output.stdout)) {
        Some(found) if found == variable => Ok(()),
        found => Err(format!("{line}: the variable was {variable}, and is {found:?}")),
    }
}

/// The variable that clap reads for a flag, which it shows as `[env: NAME]` or `[env: NAME=]`.
fn variable_of<'h>(flag: &str, help: &'h str) -> Option<&'h str> {
    let starts_entry = |line: &str| line.starts_with("  -") || line.starts_with("      --");
    let names_flag =
        |line: &str| starts_entry(line) && line.split_whitespace().take(2).any(|word| word == flag);
    let entry = help
        .lines()
        .skip_while(|line| !names_flag(line))
        .take_while(|line| names_flag(line) || !starts_entry(line));
    let name = entry.flat_map(str::split_whitespace).skip_while(|word| *word != "[env:").nth(1)?;
    Some(name.trim_end_matches(['=', ']']))
}

#[test]
fn released_command_lines_are_accepted() {
    for release in [
        "58d03e5", "f3c8d93", "50d1d47", "29a69570", "6d36906d", "38fd8646", "c0f39597", "5ef1a01e",
    ] {
        let table = std::fs::read_to_string(fixture(release).join("command-lines.tsv")).unwrap();
        let failures: Vec<String> = table.lines().filter_map(|row| check(row).err()).collect();
        assert!(failures.is_empty(), "{release}:\n{}", failures.join("\n"));
    }
}

#[test]
fn a_removal_would_be_noticed() {
    for row in [
        "counterpart removed",
        "counterpart generate --removed",
        "counterpart generate --only removed",
        "counterpart-server serve --log text\tCOUNTERPART_LISTEN",
    ] {
        assert!(check(row).is_err(), "{row}");
    }
}
