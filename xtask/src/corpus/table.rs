//! The table of a corpus: printed with measurements, and as a file without them.

use std::collections::BTreeMap;
use std::path::Path;

use super::document::{NOT_TRIED, Row};
use crate::workspace::Outcome;

pub(super) fn head() {
    println!(
        "{:<40} {:>5} {:>7} {:>7} {:>7} {:>7} {:>7} {:>8} {:>9}  skipped",
        "document",
        "oper.",
        "covered",
        "lines",
        "gen s",
        "gen MB",
        "check s",
        "check MB",
        "compiles"
    );
}

pub(super) fn row(row: &Row) {
    let fault = row.fault.as_deref().unwrap_or_default();
    println!(
        "{:<40} {:>5} {:>7} {:>7} {:>7.2} {:>7} {:>7.1} {:>8} {:>9}  {} {}",
        row.name,
        row.declared,
        row.covered,
        row.lines,
        row.generate.seconds,
        row.generate.megabytes,
        row.check.seconds,
        row.check.megabytes,
        row.compiles,
        codes(&row.skipped),
        fault
    );
}

pub(super) fn summary(rows: &[Row]) {
    let declared: usize = rows.iter().map(|row| row.declared).sum();
    let covered: usize = rows.iter().map(|row| row.covered).sum();
    let compiled = rows.iter().filter(|row| row.compiles == "yes").count();
    let crashed = rows.iter().filter(|row| row.compiles == "crashed").count();
    let tenths = covered * 1000 / declared.max(1);
    let not_tried = rows.iter().filter(|row| row.compiles == NOT_TRIED).count();
    println!(
        "{} documents, {compiled} compile, {not_tried} were not compiled, {crashed} crashed",
        rows.len()
    );
    println!("{covered} of {declared} operations covered ({}.{} %)", tenths / 10, tenths % 10);
    println!(
        "{} operations have a pager, with the rules that are suggested for their document",
        pagers(rows)
    );
}

/// The number of pagers, without those in crates that failed to compile.
pub(super) fn pagers(rows: &[Row]) -> usize {
    rows.iter().filter(|row| row.fault.is_none()).map(|row| row.pagers).sum()
}

/// The columns that are equal in every run, as tab-separated values.
pub(super) fn text(rows: &[Row]) -> String {
    let mut lines =
        vec!["document\toperations\tcovered\ttriples\tcompiles\tskipped\tunsupported".to_owned()];
    lines.extend(rows.iter().map(|row| {
        let Row { name, declared, covered, triples, compiles, .. } = row;
        format!(
            "{name}\t{declared}\t{covered}\t{triples}\t{compiles}\t{}\t{}",
            codes(&row.skipped),
            codes(&row.unsupported)
        )
    }));
    lines.join("\n") + "\n"
}

/// Compares the table with a file; the error lists the lines that differ.
pub(super) fn expect(path: &Path, text: &str) -> Outcome {
    let expected =
        std::fs::read_to_string(path).map_err(|error| format!("{}: {error}", path.display()))?;
    let lines = |text: &str| text.lines().map(str::to_owned).collect::<Vec<_>>();
    // The file has no crate that fails to compile, so one that was not compiled differs in no other
    // way.
    let found = text.replace(&format!("\t{NOT_TRIED}\t"), "\tyes\t");
    let expected = lines(&expected);
    let found = lines(&found);
    let gone = expected.iter().filter(|line| !found.contains(line)).map(|line| format!("- {line}"));
    let new = found.iter().filter(|line| !expected.contains(line)).map(|line| format!("+ {line}"));
    let differences: Vec<String> = gone.chain(new).collect();
    if differences.is_empty() {
        println!("the results match {}", path.display());
        return Ok(());
    }
    Err(format!("the results differ from {}:\n{}", path.display(), differences.join("\n")))
}

fn codes(codes: &BTreeMap<String, usize>) -> String {
    codes.iter().map(|(code, count)| format!("{code}:{count}")).collect::<Vec<_>>().join(" ")
}
