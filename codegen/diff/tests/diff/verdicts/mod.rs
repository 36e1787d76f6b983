//! Verdicts on the changes between two OpenAPI documents.

mod cases;
mod generated;
mod large;
mod oasdiff;
mod report;

use std::collections::BTreeSet;
use std::path::Path;

use counterpart_diagnostic::{Diagnostics, Sources};
use counterpart_diff::evolution::judge::{Document, judge, rules};
use counterpart_diff::verdict::{Change, Report};
use counterpart_document::load::{Files, Version, Workspace};
use counterpart_document::resolve::Resolver;
use counterpart_model::{Contract, Remainder};
use counterpart_openapi::{FormerRules, Interpretation, Options, remainder};

use cases::Case;

struct Loaded {
    contract: Contract,
    remainder: Remainder,
    sources: Sources,
}

impl Loaded {
    /// Returns `None` if the document has errors.
    fn from_files(path: &Path, files: &dyn Files) -> Option<Self> {
        Self::with_options(path, files, Options::default())
    }

    fn with_options(path: &Path, files: &dyn Files, options: Options) -> Option<Self> {
        let mut sources = Sources::default();
        let mut diagnostics = Diagnostics::default();
        let workspace =
            Workspace::load_with_overlays(path, &[], files, &mut sources, &mut diagnostics)?;
        let resolver = Resolver::new(&workspace, Version::of(workspace.root(), &mut diagnostics)?);
        let (lowered, found) =
            counterpart_openapi::lower(&resolver, &Options { name: "api".to_owned(), ..options });
        let lowered = lowered.filter(|_| !diagnostics.has_errors() && !found.has_errors())?;
        Some(Self { remainder: remainder(&lowered), contract: lowered.contract, sources })
    }

    fn new(text: &str) -> Self {
        let loaded =
            Self::from_files(Path::new("api.yaml"), &|_: &Path| Ok(text.as_bytes().to_vec()));
        assert!(loaded.is_some(), "errors in {text}");
        loaded.expect("checked above")
    }

    fn changes_since(&self, old: &Self) -> Report {
        let [old, new] = [old, self]
            .map(|side| Document { contract: &side.contract, remainder: &side.remainder });
        judge(old, new)
    }
}

fn compare(old: &str, new: &str) -> Report {
    Loaded::new(new).changes_since(&Loaded::new(old))
}

fn line(change: &Change) -> String {
    format!(
        "{} [{}] {}",
        change.rule.id,
        change.breaks.names().collect::<Vec<_>>().join(" "),
        change.sentence
    )
}

/// The changes of each case, and then those of the way back.
fn table(cases: &[Case]) -> String {
    let mut text = String::new();
    for Case { name, old, new } in cases {
        text += &format!("{name}\n");
        for (arrow, report) in [('>', compare(old, new)), ('<', compare(new, old))] {
            text.extend(
                report.changes.iter().map(|change| format!("  {arrow} {}\n", line(change))),
            );
        }
    }
    text
}

#[test]
fn values_are_judged_in_both_directions() {
    insta::assert_snapshot!(table(&cases::values()));
}

#[test]
fn operations_are_judged() {
    insta::assert_snapshot!(table(&cases::operations()));
}

#[test]
fn documents_are_judged() {
    insta::assert_snapshot!(table(&cases::documents()));
}

#[test]
fn ids_match_the_recorded_ones() {
    let mut ids = String::new();
    for Case { name, old, new } in cases::all() {
        // `diff` falls back on this reading for a stored ID.
        let [old, new] = [old, new].map(|text| {
            let files = |_: &Path| Ok(text.as_bytes().to_vec());
            let rules = FormerRules { has_former_conventions: true, ..FormerRules::default() };
            let options =
                Options { interpretation: Interpretation::Former(rules), ..Options::default() };
            Loaded::with_options(Path::new("api.yaml"), &files, options).expect("cases are valid")
        });
        for (arrow, report) in [('>', new.changes_since(&old)), ('<', old.changes_since(&new))] {
            ids.extend(report.changes.iter().map(|one| format!("{} {arrow} {name}\n", one.id())));
        }
    }
    assert!(ids == include_str!("ids.txt"), "users store IDs, so only add lines:\n{ids}");
}

#[test]
fn each_rule_is_listed_once_and_has_a_case() {
    let listed: Vec<&str> = rules().iter().map(|rule| rule.id).collect();
    let mut used = BTreeSet::new();
    for Case { old, new, .. } in cases::all() {
        let changes = [compare(&old, &new), compare(&new, &old)]
            .into_iter()
            .flat_map(|report| report.changes);
        used.extend(changes.map(|change| change.rule.id));
    }
    assert_eq!(
        listed.iter().filter(|id| !used.contains(*id)).collect::<Vec<_>>(),
        Vec::<&&str>::new()
    );
    assert_eq!(listed.len(), used.len());
}

#[test]
fn a_document_does_not_differ_from_itself() {
    for Case { name, old, new } in cases::all() {
        assert_eq!([compare(&old, &old).changes, compare(&new, &new).changes], [[], []], "{name}");
    }
}

#[test]
fn the_quotes_of_events_matter_to_callers() {
    let [text, json] = ["", "contentMediaType: application/json, contentSchema: { type: string }"]
        .map(|keywords| {
            format!(
                "openapi: 3.2.0
info: {{ title: Words, version: 1.0.0 }}
paths:
  /words:
    get:
      responses:
        '200':
          description: The words.
          content:
            text/event-stream:
              itemSchema: {{ properties: {{ data: {{ type: string, {keywords} }} }} }}"
            )
        });

    for (report, time) in [(compare(&text, &json), "now"), (compare(&json, &text), "no longer")] {
        let lines = report.changes.iter().map(line).collect::<Vec<_>>().join("\n");
        let sentence = format!("strings are {time} encoded as JSON");
        assert!(lines.contains("[callers") && lines.contains(&sentence), "{lines}");
    }
}

#[test]
fn limits_are_compared_with_all_their_digits() {
    let with_maximum = |maximum: &str| {
        cases::with_schema(&format!("{{ type: number, format: decimal, maximum: {maximum} }}"))
    };
    let old = with_maximum("9999999999999999.99");

    let lowered = compare(&old, &with_maximum("9999999999999999.00"));
    let lines = lowered.changes.iter().map(line).collect::<Vec<_>>().join("\n");
    assert!(
        lines.contains("9999999999999999.99") && lines.contains("9999999999999999.00"),
        "{lines}"
    );
    assert!(compare(&old, &with_maximum("9999999999999999.990")).changes.is_empty());
}

#[test]
fn ids_of_long_limits_are_those_of_the_rounded_ones() {
    let ids = |format: &str, old: &str, new: &str| {
        let [old, new] = [old, new].map(|maximum| {
            cases::with_schema(&format!("{{ type: number, format: {format}, maximum: {maximum} }}"))
        });
        compare(&old, &new).changes.iter().map(Change::id).collect::<Vec<_>>()
    };

    for format in ["double", "decimal"] {
        let rounded = ids(format, "10000000000000000", "100");
        assert!(!rounded.is_empty());
        assert_eq!(ids(format, "9999999999999999.99", "100"), rounded, "{format}");
    }
    assert!(ids("double", "9223372036854776000", "9223372036854775807").is_empty());
}
