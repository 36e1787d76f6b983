//! Hostile documents: each is rejected with a diagnostic, without a deep stack.
//!
//! The documents are so large that anything slower than linear time would not finish.

use crate::Read;
use counterpart_diagnostic::Severity;
use counterpart_document::load::MAX_DEPTH;
use counterpart_test_support::random::Random;

/// Checks that a document is rejected with this code.
fn rejected(name: &str, content: &str, code: &str) {
    let read = Read::new(name, content);
    let shown = read.shown();
    assert!(read.diagnostics.count(Severity::Error) > 0, "{name} is rejected");
    assert!(read.codes().contains(&code), "{code} expected, found: {shown}");
    assert!(shown.len() < 100_000, "the output stays readable");
}

/// Joins one line per number.
fn lines(numbers: std::ops::Range<usize>, line: impl Fn(usize) -> String) -> String {
    numbers.map(line).collect::<Vec<_>>().concat()
}

#[test]
fn deep_nesting_is_rejected() {
    let many = 1_000_000;
    rejected("a.json", &"[".repeat(many), "CP0015");
    rejected("a.json", &"{\"a\":".repeat(many), "CP0015");
    rejected("a.yaml", &"[".repeat(many), "CP0015");
    rejected("a.yaml", &"{a: ".repeat(many), "CP0015");
    rejected("a.yaml", &"- ".repeat(100_000), "CP0015");
    rejected("a.yaml", &"? ".repeat(100_000), "CP0015");
    rejected("a.yaml", &format!("{}x", "!a ".repeat(100_000)), "CP0030");
    let steps = lines(0..2_000, |depth| format!("{}a:\n", " ".repeat(depth)));
    rejected("a.yaml", &steps, "CP0015");
}

#[test]
fn documents_up_to_the_maximum_depth_are_read() {
    for (name, open, close) in [("a.json", "[", "]"), ("a.yaml", "[", "]")] {
        let deep = |depth| format!("{}{}", open.repeat(depth), close.repeat(depth));
        let read = Read::new(name, &deep(MAX_DEPTH));
        assert_eq!(read.whole().nodes().last().unwrap().pointer().len(), (MAX_DEPTH - 1) * 2);
        rejected(name, &deep(MAX_DEPTH + 1), "CP0015");
    }
}

#[test]
fn alias_bombs_are_rejected() {
    let bomb = lines(1..12, |level| {
        format!("a{level}: &a{level} [{}]\n", format!("*a{}, ", level - 1).repeat(9))
    });
    rejected("a.yaml", &format!("a0: &a0 [x, x, x]\n{bomb}"), "CP0032");
    let merges = lines(1..40, |level| {
        format!(
            "m{level}: &m{level} {{ a{level}: *m{0}, b{level}: *m{0}, <<: *m{0} }}\n",
            level - 1
        )
    });
    rejected("a.yaml", &format!("m0: &m0 {{ x: 1 }}\n{merges}"), "CP0032");
    let nested = lines(1..1_000, |level| format!("a{level}: &a{level} [*a{}]\n", level - 1));
    rejected("a.yaml", &format!("a0: &a0 []\n{nested}"), "CP0015");
    rejected("a.yaml", "a: &a [*a]\n", "CP0031");
    rejected("a.yaml", "a: &a { <<: *a }\n", "CP0031");
    rejected("a.yaml", &"- *a\n".repeat(50_000), "CP0031");
}

#[test]
fn aliases_of_a_long_text_are_rejected() {
    let long = "a".repeat(100_000);
    for (anchor, alias) in [
        (format!("&a {long}"), "*a"),
        (format!("&a [{long}]"), "*a"),
        (format!("&a {{ ? {long} : 1 }}"), "{ <<: *a }"),
        (format!("&a {long}"), "{ *a : 1 }"),
        (format!("{{ ? &a {long} : 1 }}"), "*a"),
    ] {
        let aliases = vec![alias; 700].join(", ");
        rejected("long.yaml", &format!("a: {anchor}\nb: [{aliases}]\n"), "CP0032");
    }
}

#[test]
fn many_duplicate_names_are_rejected() {
    let repeated: Vec<&str> = vec!["\"a\": 1"; 200_000];
    rejected("a.json", &format!("{{{}}}", repeated.join(",")), "CP0016");
    rejected("a.yaml", &"a: 1\n".repeat(50_000), "CP0016");
    let objects: Vec<&str> = vec!["{\"a\":1,\"a\":2}"; 100_000];
    rejected("a.json", &format!("[{}]", objects.join(",")), "CP0016");
}

#[test]
fn long_invalid_tokens_are_rejected() {
    rejected("a.json", &format!("\"{}", "x".repeat(5_000_000)), "CP0020");
    rejected("a.json", &format!("[{}", "1".repeat(5_000_000)), "CP0020");
    rejected("a.json", &format!("\"{}\"", "\\ud800".repeat(200_000)), "CP0021");
    rejected("a.json", &format!("\"{}\"", "\u{1}".repeat(200_000)), "CP0021");
    rejected("a.json", &"x".repeat(5_000_000), "CP0020");
    rejected("a.yaml", &format!("\"{}", "x".repeat(1_000_000)), "CP0030");
    rejected("a.yaml", &format!("'{}", "\n".repeat(500_000)), "CP0030");
    rejected("a.yaml", &format!("a: {}: b", "x".repeat(500_000)), "CP0030");
    rejected("a.yaml", &format!("%{}\n---\n", "x".repeat(100_000)), "CP0030");
}

#[test]
fn too_many_values_are_rejected() {
    let many = "0,".repeat(4_100_000);
    rejected("a.json", &format!("[{many}0]"), "CP0012");
}

#[test]
fn wide_documents_are_read() {
    let members: Vec<String> = (0..200_000).map(|number| format!("\"m{number}\": []")).collect();
    let read = Read::new("a.json", &format!("{{{}}}", members.join(",")));
    assert_eq!(read.whole().root().len(), 200_000);
    assert!(read.whole().root().get("m199999").is_some());
    let yaml = lines(1..20_000, |number| format!("m{number}: &a{number} [*a{}]\n", number / 2));
    let read = Read::new("a.yaml", &format!("m: &a0 1\n{yaml}"));
    assert_eq!(read.whole().root().len(), 20_000);
}

#[test]
fn random_text_never_panics() {
    let mut random = Random::new(1);
    for _ in 0..300 {
        let mut text = String::new();
        for _ in 0..200 {
            let signs = "{}[]:,-?&*!|>'\"%@`#\n\n  \t~<=0aé\\\u{feff}\u{85}\u{0}";
            let count = signs.chars().count();
            text.extend(signs.chars().nth(random.below(count)));
        }
        for name in ["a.json", "a.yaml"] {
            let read = Read::new(name, &text);
            assert!(read.document.is_some() || read.diagnostics.has_errors());
            assert!(!read.shown().contains('\u{0}'));
        }
    }
}
