//! Tests for the text output.

use counterpart_diagnostic::render::{Style, summary, text, text_of};
use counterpart_diagnostic::{Diagnostic, Diagnostics, Sources, Span, codes};
use insta::assert_snapshot;

const CODE: &counterpart_diagnostic::Code = codes::resolve::DANGLING;

/// The positions of words, each searched after the previous one.
fn places(
    sources: &Sources,
    source: counterpart_diagnostic::SourceId,
    words: &[&str],
) -> Vec<Span> {
    let text = sources.get(source).text();
    let mut from = 0;
    let mut found = Vec::new();
    for word in words {
        let start = from + text[from..].find(word).expect("the word is in the document");
        from = start + word.len();
        let offset = |at: usize| u32::try_from(at).expect("a small document");
        found.push(Span::new(source, offset(start), offset(from)));
    }
    found
}

/// Prints a diagnostic with labels at the given words.
fn shown(document: &str, labels: &[(&str, &str)]) -> String {
    let mut sources = Sources::default();
    let source = sources.add("openapi.yaml", document);
    let words: Vec<&str> = labels.iter().map(|(word, _)| *word).collect();
    let mut diagnostic = Diagnostic::error(CODE, "`Petz` leads nowhere");
    for (span, (_, label)) in places(&sources, source, &words).into_iter().zip(labels) {
        diagnostic = diagnostic.at(span, *label);
    }
    text_of(&diagnostic, &sources, Style::Plain)
}

#[test]
fn one_label_with_note_and_help() {
    let mut sources = Sources::default();
    let source = sources.add("api/openapi.yaml", "paths: {}\ncomponents:\n  schemas: {}\n");
    let span = places(&sources, source, &["schemas"])[0];
    let diagnostic = Diagnostic::skipped(CODE, "`schemas` is empty")
        .at(span, "nothing stands here")
        .note("a note\nof two lines")
        .help("write something");
    assert_snapshot!(text_of(&diagnostic, &sources, Style::Plain), @r#"
    skipped[CP1001]: `schemas` is empty
     --> api/openapi.yaml:3:3
      |
    3 |   schemas: {}
      |   ^^^^^^^ nothing stands here
      |
      = note: a note
              of two lines
      = help: write something
    "#);
    assert_snapshot!(text_of(&diagnostic, &sources, Style::Coloured).replace('\u{1b}', "ESC"), @r#"
    ESC[1;35mskipped[CP1001]ESC[0mESC[1m: `schemas` is emptyESC[0m
    ESC[1;34m -->ESC[0m api/openapi.yaml:3:3
    ESC[1;34m  |ESC[0m
    ESC[1;34m3 |ESC[0m   schemas: {}
    ESC[1;34m  |ESC[0m   ESC[1;35m^^^^^^^ESC[0m ESC[1;35mnothing stands hereESC[0m
    ESC[1;34m  |ESC[0m
    ESC[1;34m  =ESC[0m ESC[1mnote:ESC[0m a note
              of two lines
    ESC[1;34m  =ESC[0m ESC[1mhelp:ESC[0m write something
    "#);
}

#[test]
fn diagnostic_without_a_position() {
    let diagnostic =
        Diagnostic::error(codes::load::FILE, "there is no file `a.yaml`").help("write one");
    assert_snapshot!(text_of(&diagnostic, &Sources::default(), Style::Plain), @r#"
    error[CP0010]: there is no file `a.yaml`
      = help: write one
    "#);
}

#[test]
fn several_lines_with_a_gap() {
    let document = "a: 1\nb: 2\nc: 3\nd: 4\ne: 5\nf: 6\n";
    assert_snapshot!(shown(document, &[("a", "first"), ("c", "two on"), ("f", "far on")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:1:1
      |
    1 | a: 1
      | ^ first
    2 | b: 2
    3 | c: 3
      | - two on
    ...
    6 | f: 6
      | - far on
    "#);
}

#[test]
fn several_places_in_one_line() {
    let document = "{ name: 1, name: 2, other: 3 }\n";
    assert_snapshot!(shown(document, &[("name", "the first"), ("name", "the second"), ("other", "another")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:1:3
      |
    1 | { name: 1, name: 2, other: 3 }
      |   ^^^^     ----     ----- another
      |   |        |
      |   |        the second
      |   the first
    "#);
    assert_snapshot!(shown(document, &[("name: 1, name", "all of this"), (": 2", "")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:1:3
      |
    1 | { name: 1, name: 2, other: 3 }
      |   ^^^^^^^^^^^^^---
      |   |
      |   all of this
    "#);
}

#[test]
fn overlapping_labels() {
    let mut sources = Sources::default();
    let source = sources.add("openapi.yaml", "abcdefgh\n");
    let diagnostic = Diagnostic::error(CODE, "overlap")
        .at(Span::new(source, 2, 4), "inner")
        .at(Span::new(source, 0, 8), "outer")
        .at(Span::new(source, 2, 3), "innermost");
    assert_snapshot!(text_of(&diagnostic, &sources, Style::Plain), @r#"
    error[CP1001]: overlap
     --> openapi.yaml:1:3
      |
    1 | abcdefgh
      | --^^----
      | | |
      | | inner
      | | innermost
      | outer
    "#);
}

#[test]
fn several_documents() {
    let mut sources = Sources::default();
    let first = sources.add("openapi.yaml", "a: 1\n");
    let second = sources.add("common.yaml", "\n\n\n\n\n\n\n\n\n\nb: 2\n");
    let diagnostic = Diagnostic::warning(CODE, "two documents")
        .at(Span::new(first, 0, 1), "here")
        .at(Span::new(second, 10, 11), "there");
    assert_snapshot!(text_of(&diagnostic, &sources, Style::Plain), @r#"
    warning[CP1001]: two documents
      --> openapi.yaml:1:1
       |
     1 | a: 1
       | ^ here
      ::: common.yaml:11:1
       |
    11 | b: 2
       | - there
    "#);
}

#[test]
fn values_of_several_lines_are_marked_on_the_first() {
    assert_snapshot!(shown("a:\n  b: 1\n  c: 2\n", &[("b: 1\n  c: 2", "an object")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:2:3
      |
    2 |   b: 1
      |   ^^^^ an object
    "#);
}

#[test]
fn the_end_of_a_document() {
    let mut sources = Sources::default();
    let with_break = sources.add("a.json", "{\n");
    let without = sources.add("b.json", "{ \"a\": ");
    let empty = sources.add("c.json", "");
    let behind =
        |source, byte| Diagnostic::error(CODE, "it ends").at(Span::new(source, byte, byte), "here");
    assert_snapshot!(text_of(&behind(with_break, 2), &sources, Style::Plain), @r#"
    error[CP1001]: it ends
     --> a.json:2:1
      |
    2 |
      | ^ here
    "#);
    assert_snapshot!(text_of(&behind(without, 7), &sources, Style::Plain), @r#"
    error[CP1001]: it ends
     --> b.json:1:8
      |
    1 | { "a": 
      |        ^ here
    "#);
    assert_snapshot!(text_of(&behind(empty, 0), &sources, Style::Plain), @r#"
    error[CP1001]: it ends
     --> c.json:1:1
      |
    1 |
      | ^ here
    "#);
    assert_snapshot!(text_of(&behind(empty, 900), &sources, Style::Plain), @r#"
    error[CP1001]: it ends
     --> c.json:1:1
      |
    1 |
      | ^ here
    "#);
}

#[test]
fn tabs_and_wide_characters_keep_the_marks_in_place() {
    assert_snapshot!(shown("\tname:\t名前 é x\r\n", &[("x", "here")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:1:13
      |
    1 |     name:    名前 é x
      |                     ^ here
    "#);
}

#[test]
fn long_lines_are_shortened() {
    let long = "0123456789 ".repeat(40);
    assert_snapshot!(shown(&format!("{long}Petz {long}\n"), &[("Petz", "here")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:1:441
      |
    1 | …456789 0123456789 0123456789 0123456789 Petz 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456…
      |                                          ^^^^ here
    "#);
    assert_snapshot!(shown(&format!("Petz {long}\n"), &[("Petz", "here"), ("9 \n", "out of sight")]), @r#"
    error[CP1001]: `Petz` leads nowhere
     --> openapi.yaml:1:1
      |
    1 | Petz 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 0123456789 012…
      | ^^^^                                                                                                                                         - out of sight
      | |
      | here
    "#);
}

#[test]
fn control_characters_are_escaped() {
    let mut sources = Sources::default();
    let source = sources.add("\u{1b}[2J.yaml", "a: \u{1b}]0;title\u{7}\u{202e}b\u{9b}m\n");
    let diagnostic = Diagnostic::error(CODE, "`\u{1b}[31m\n` is red")
        .at(Span::new(source, 3, 5), "\u{8}\u{8}label")
        .note("a\u{7f}note")
        .help("\u{2066}help");
    let text = text_of(&diagnostic, &sources, Style::Plain);
    assert_snapshot!(text, @r#"
    error[CP1001]: `\u{1b}[31m\u{a}` is red
     --> \u{1b}[2J.yaml:1:4
      |
    1 | a: \u{1b}]0;title\u{7}\u{202e}b\u{9b}m
      |    ^^^^^^^ \u{8}\u{8}label
      |
      = note: a\u{7f}note
      = help: \u{2066}help
    "#);
    assert!(text.chars().all(|found| found == '\n' || !found.is_control()));
}

#[test]
fn summary_counts_by_severity() {
    let mut diagnostics = Diagnostics::default();
    assert_eq!(summary(&diagnostics), "");
    diagnostics.push(Diagnostic::error(CODE, "one"));
    diagnostics.push(Diagnostic::unsupported(CODE, "two"));
    diagnostics.push(Diagnostic::unsupported(CODE, "three"));
    assert_eq!(summary(&diagnostics), "1 error, 2 unsupported");
    assert_eq!(text(&diagnostics, &Sources::default(), Style::Plain).lines().count(), 6);
}

/// Finding a position does not scan the line from its start: 2,000 scans of 8 MB would take
/// minutes.
#[test]
fn positions_in_a_long_line_are_found() {
    let mut sources = Sources::default();
    let source = sources.add("long.json", "é".repeat(4_000_000));
    for at in 0..2_000_u32 {
        let span = Span::new(source, at * 4_000, at * 4_000 + 2);
        let shown = text_of(&Diagnostic::error(CODE, "here").at(span, "x"), &sources, Style::Plain);
        assert!(shown.contains(&format!("long.json:1:{}", at * 2_000 + 1)));
    }
}

/// A diagnostic for each of this number of lines, as text.
fn repeated(lines: u32, make: impl Fn(u32) -> Diagnostic) -> String {
    let mut sources = Sources::default();
    let source = sources.add("openapi.yaml", "a\n".repeat(100));
    let mut diagnostics = Diagnostics::default();
    (0..lines).for_each(|line| {
        diagnostics.push(make(line).at(Span::new(source, 2 * line, 2 * line + 1), "ignored"));
    });
    text(&diagnostics, &sources, Style::Plain)
}

#[test]
fn a_cause_is_printed_once_for_every_code() {
    for code in codes::all() {
        let printed = repeated(60, |_| Diagnostic::skipped(code, "`a` is wrong"));
        assert_eq!(
            (printed.matches(code.id).count(), printed.matches("also here").count()),
            (1, 2),
            "{printed}"
        );
        assert!(printed.contains("note: and 57 more places"), "{printed}");
    }
}

#[test]
fn only_many_harmless_messages_are_merged_despite_their_names() {
    let message = |line: u32| format!("`a{line}` is wrong");
    assert_eq!(
        repeated(10, |line| Diagnostic::warning(CODE, message(line))).matches(CODE.id).count(),
        10
    );
    assert_eq!(
        repeated(11, |line| Diagnostic::skipped(CODE, message(line))).matches(CODE.id).count(),
        11
    );
    let printed = repeated(11, |line| Diagnostic::warning(CODE, message(line)));
    assert_eq!(printed.matches(CODE.id).count(), 1, "{printed}");
    assert!(
        printed.contains("- `a2` is wrong") && printed.contains("and 8 more with other names"),
        "{printed}"
    );
}

#[test]
fn a_place_that_is_read_again_counts_once() {
    let source = Sources::default().add("openapi.yaml", "a");
    let mut diagnostics = Diagnostics::default();
    for message in ["one", "other", "one", "other"] {
        let diagnostic = Diagnostic::unsupported(codes::operation::BINARY_SCHEMA, message);
        diagnostics.push(diagnostic.at(Span::new(source, 0, 1), "ignored"));
    }
    diagnostics.sort();
    assert_eq!((diagnostics.len(), diagnostics.losses().checks), (2, 2));
}
