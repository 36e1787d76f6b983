//! The README's first screen, and `cargo xtask demo`.

use std::process::Command;

use counterpart_test_support::markdown::blocks;
use counterpart_test_support::programs::program;
use counterpart_test_support::root;

/// `readme.rs` runs the tutorial, so this keeps the excerpts tested too.
#[test]
fn the_first_screen_only_has_lines_from_the_tutorial() {
    let readme = std::fs::read_to_string(root().join("README.md")).unwrap();
    let (first_screen, rest) = readme.split_once("\n## ").unwrap();
    let tutorial: Vec<&str> = rest.lines().map(str::trim).collect();

    let excerpts = blocks(first_screen);
    assert_eq!(excerpts.len(), 3);
    for line in excerpts.iter().flat_map(|excerpt| excerpt.text.lines()) {
        let line = line.trim().trim_start_matches("$ ");
        assert!(line.starts_with(['#', '/']) || tutorial.contains(&line), "{line}");
    }
}

#[test]
fn it_shows_the_files_and_the_output_of_the_readme() {
    let output = Command::new(program("xtask"))
        .arg("demo")
        .env("CARGO_TERM_COLOR", "never")
        .output()
        .unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    assert!(output.status.success(), "{printed}{}", String::from_utf8_lossy(&output.stderr));

    let read = |file: &str| std::fs::read_to_string(root().join(file)).unwrap();
    let blocks = blocks(&read("README.md"));
    let texts = |head: &str| -> Vec<&str> {
        blocks.iter().filter(|block| block.head == head).map(|block| block.text.as_str()).collect()
    };
    assert_eq!(texts("yaml openapi.yaml"), [read("examples/guestbook/openapi.yaml")]);
    assert_eq!(texts("rust src/main.rs"), [read("examples/guestbook/main.rs")]);
    let shown: Vec<bool> = texts("text").iter().map(|text| printed.contains(text)).collect();
    assert_eq!(shown, [true, true], "{printed}");
}
