//! The manual lists exactly the differences that the generator has for each interface.

use std::collections::BTreeSet;

use counterpart_build::Interface;
use counterpart_test_support::root;

/// Makes the name of a variant comparable with words: `HandlersInArc` and "handlers in `Arc`".
fn letters(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphabetic).collect::<String>().to_lowercase()
}

fn differences(interface: Interface) -> BTreeSet<String> {
    interface.differences().map(|difference| letters(&format!("{difference:?}"))).collect()
}

/// The first column of the table below the heading of an interface.
fn listed(page: &str, interface: Interface) -> BTreeSet<String> {
    let heading = format!("## `{interface:?}`").to_lowercase();
    let section = page.lines().skip_while(|line| *line != heading).skip(1);
    let rows = section.take_while(|line| !line.starts_with("## "));
    rows.filter_map(|row| row.strip_prefix("| ")?.split(" | ").next())
        .skip(1)
        .map(letters)
        .collect()
}

#[test]
fn the_manual_lists_what_each_interface_adds() {
    let page = std::fs::read_to_string(root().join("docs/reference/interfaces.md")).unwrap();
    let interfaces =
        [Interface::Legacy, Interface::V1, Interface::V2, Interface::V3, Interface::V4];

    for (before, interface) in interfaces.into_iter().zip(interfaces.into_iter().skip(1)) {
        let added = &differences(interface) - &differences(before);
        assert!(!added.is_empty(), "{interface:?}");
        assert_eq!(listed(&page, interface), added, "{interface:?}");
    }
}
