//! For each code of operations and `x-counterpart`, a document that causes it and the complete
//! output.

use counterpart_diagnostic::codes;
use counterpart_openapi::{Options, PageRule};
use std::path::Path;

#[test]
fn every_code_fires() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/lower/snapshots");
    let mut snapshots = String::new();
    for entry in std::fs::read_dir(folder).expect("the snapshots") {
        snapshots
            .push_str(&std::fs::read_to_string(entry.expect("a snapshot").path()).expect("text"));
    }
    let silent: Vec<&str> = codes::operation::ALL
        .iter()
        .chain(codes::policy::ALL)
        // A lint reports this one, after lowering.
        .filter(|code| code.id != codes::policy::FAULT_UNUSABLE.id)
        .filter(|code| !codes::RETIRED.contains(code))
        .filter(|code| !snapshots.contains(&format!(" {}: ", code.id)))
        .map(|code| code.id)
        .collect();
    assert!(silent.is_empty(), "no snapshot shows {}", silent.join(", "));
}

#[test]
fn misdescribed_operations_are_reported() {
    let folder = counterpart_test_support::root().join("tests/toolkit/diagnostics");
    let reports = ["CP1582", "CP1583", "CP1584"].map(|code| {
        let text = std::fs::read_to_string(folder.join(format!("{code}.yaml")));
        let lowered = crate::lowered(&text.expect("the document"));
        crate::print::diagnostics(&lowered.diagnostics, &lowered.sources)
    });
    insta::assert_snapshot!(reports.join("\n"));
}

#[test]
fn a_rule_that_leaves_the_array_open_is_reported() {
    let path = counterpart_test_support::root().join("tests/toolkit/diagnostics/CP1571.yaml");
    let text = std::fs::read(path).expect("the document");
    let files = |_: &Path| Ok(text.clone());
    let printed = |rule: PageRule| {
        let mut options = Options::default();
        options.pages.rules.push(rule);
        let lowered = crate::lowered_with(Path::new("test.yaml"), &files, &options);
        crate::print::diagnostics(&lowered.diagnostics, &lowered.sources)
    };

    let rule = PageRule::cursor("cursor", "/next");
    insta::assert_snapshot!("open_array", printed(rule.clone()));
    assert_eq!(printed(rule.items("/log/entries")), "");
}

/// The other codes need no options, and have their documents next to the tests of their subject.
#[test]
fn a_rule_without_a_first_page_is_reported() {
    let text = crate::document(
        "
paths:
  /things:
    get:
      operationId: listThings
      parameters: [{ name: page, in: query, schema: { type: integer } }]
      responses:
        '200':
          description: A page.
          content: { application/json: { schema: { type: array, items: { type: string } } } }
",
    );
    let mut options = Options::default();
    options.pages.rules.push(PageRule::page_number("page"));
    let files = |_: &Path| Ok(text.clone().into_bytes());
    let lowered = crate::lowered_with(Path::new("test.yaml"), &files, &options);
    insta::assert_snapshot!(
        "first_page",
        crate::print::diagnostics(&lowered.diagnostics, &lowered.sources)
    );
}
