//! Prints the results of suites.

use std::time::Duration;

use super::suite::{Suite, SuiteResult};
use crate::workspace::Outcome;

pub(super) fn progress(result: &SuiteResult, number: usize, total: usize) {
    let SuiteResult { name, passed, failed, skipped, .. } = result;
    let counts = [(*failed, "FAILED"), (*passed, "passed"), (skipped.len(), "skipped")];
    let counts: Vec<String> = counts
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, label)| format!("{count} {label}"))
        .collect();
    if !counts.is_empty() {
        let elapsed = duration(result.duration);
        let cpu = duration(result.cpu);
        println!(
            "[{number:>3}/{total}] {elapsed:>11}, CPU {cpu:>11}  {name}: {}",
            counts.join(", ")
        );
    }
}

/// Lists the suites that no change affects, and returns the number of their tests.
pub(super) fn list_unaffected(suites: &[Suite]) -> Outcome<usize> {
    if !suites.is_empty() {
        println!(
            "\nskipped, as only other systems have changed since they passed; run the command again for all:"
        );
    }
    let mut total = 0;
    for suite in suites {
        let tests = suite.count_tests()?;
        if tests > 0 {
            println!("  {}: {tests} skipped", suite.name);
        }
        total += tests;
    }
    Ok(total)
}

/// Lists skipped tests, prints the output of failed suites, and ends with the totals. `unaffected`
/// tests count as skipped.
pub(super) fn summarize(results: &[SuiteResult], unaffected: usize, elapsed: Duration) -> Outcome {
    let skipped: usize = results.iter().map(|result| result.skipped.len()).sum();
    if skipped > 0 {
        println!("\nskipped; `cargo xtask test --all` runs these if it finds what they need:");
    }
    for result in results {
        for (test, needs) in &result.skipped {
            println!("  {}: {test} needs {needs}", result.name);
        }
    }
    let failures: Vec<&SuiteResult> = results.iter().filter(|result| result.failed > 0).collect();
    for failure in &failures {
        println!("\n==== {} ====", failure.name);
        failure
            .output
            .lines()
            .filter(|line| !line.ends_with(" ... ok"))
            .for_each(|line| println!("{line}"));
    }

    let passed: usize = results.iter().map(|result| result.passed).sum();
    let failed: usize = failures.iter().map(|result| result.failed).sum();
    let skipped = skipped + unaffected;
    println!(
        "\nfinished in {}\n{passed} passed, {failed} failed, {skipped} skipped",
        duration(elapsed)
    );
    if !failures.is_empty() {
        let names: Vec<&str> = failures.iter().map(|failure| failure.name.as_str()).collect();
        return Err(format!("tests failed in: {}", names.join(", ")));
    }
    if passed == 0 { Err("no test ran".to_owned()) } else { Ok(()) }
}

pub(super) fn duration(duration: Duration) -> String {
    match duration.as_secs() {
        0..60 => format!("{:.1} s", duration.as_secs_f64()),
        seconds => format!("{} min {:02} s", seconds / 60, seconds % 60),
    }
}
