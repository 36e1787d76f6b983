//! Guards the strings that are hashed into stored IDs, used as markers, or parsed by other
//! releases.
//!
//! The release fixtures test real IDs and stored data, but reach only some of these strings. So
//! `frozen_strings.txt` lists each source file, followed by its frozen literals and how many times
//! each one occurs. It isn't a snapshot, so a rewording can't be accepted by accident.

use std::fs;

use counterpart_test_support::root;

#[test]
fn frozen_strings_keep_their_wording() {
    let sections = include_str!("frozen_strings.txt").split("\n\n");
    let mut changed = Vec::new();
    for section in sections.filter(|section| !section.starts_with('#')) {
        let (path, entries) = section.split_once('\n').unwrap();
        let code = searchable_code(&fs::read_to_string(root().join(path)).expect(path));
        for entry in entries.lines() {
            let (count, literal) = entry.trim_start().split_once(' ').unwrap();
            if code.matches(literal).count() != count.parse::<usize>().unwrap() {
                changed.push(format!("{path}: expected {count} of {literal}"));
            }
        }
    }

    assert!(
        changed.is_empty(),
        "{}\nRewording these strings breaks users' stored data. Update frozen_strings.txt only if \
         the text produced at runtime is unchanged, for example after moving code.",
        changed.join("\n")
    );
}

/// Drops comment lines and joins string literals that continue on the next line.
fn searchable_code(source: &str) -> String {
    let lines = source.lines().map(str::trim_start).filter(|line| !line.starts_with("//"));
    lines.collect::<Vec<_>>().join("\n").replace("\\\n", "")
}
