//! Prints the results of suites.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::time::Duration;

use super::suite::SuiteResult;
use super::{Arguments, is_ci};
use crate::components;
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
        println!("[{number:>3}/{total}] {}  {name}: {}", times(result), counts.join(", "));
    }
}

/// Lists the slowest suites and the skipped tests, prints the output of failed suites, and ends with
/// the totals.
pub(super) fn summarize(
    results: &[SuiteResult],
    arguments: &Arguments,
    elapsed: Duration,
) -> Outcome {
    println!("\nslowest suites:");
    slowest_suites(results).iter().for_each(|line| println!("  {line}"));

    let skipped: usize = results.iter().map(|result| result.skipped.len()).sum();
    if skipped > 0 {
        // The reader of a run in CI has only its output, and not its files.
        if is_ci() {
            println!("\nskipped tests:");
            skipped_tests(results).iter().for_each(|line| println!("  {line}"));
            println!("\nin total:");
        } else {
            println!("\nskipped; the files `*.skipped` next to the logs name the tests:");
        }
        missing(results, arguments).iter().for_each(|line| println!("  {line}"));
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

/// One line for each of the ten slowest suites. A suite that uses much less CPU time than it takes is
/// waiting, perhaps for another suite's build.
fn slowest_suites(results: &[SuiteResult]) -> Vec<String> {
    let mut slowest: Vec<&SuiteResult> = results.iter().collect();
    slowest.sort_by_key(|result| Reverse(result.duration));
    slowest
        .into_iter()
        .take(10)
        .map(|result| format!("{}  {}", times(result), result.name))
        .collect()
}

fn times(result: &SuiteResult) -> String {
    format!("{:>11}, CPU {:>11}", duration(result.duration), duration(result.cpu))
}

/// One line for each skipped test, sorted by suite.
fn skipped_tests(results: &[SuiteResult]) -> Vec<String> {
    let mut lines = Vec::new();
    for SuiteResult { name, skipped, .. } in results {
        lines.extend(skipped.iter().map(|(test, needs)| format!("{name}: {test} ({needs})")));
    }
    lines.sort();
    lines
}

/// One line for each thing that skipped tests need.
fn missing(results: &[SuiteResult], arguments: &Arguments) -> Vec<String> {
    let flag = match (arguments.all, arguments.sample) {
        (false, _) => "`--all` and ",
        (true, Some(_)) => "another `--sample` and ",
        (true, None) => "",
    };
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for needs in results.iter().flat_map(|result| result.skipped.values()) {
        *counts.entry(needs).or_default() += 1;
    }

    let line = |(needs, count): (&str, usize)| {
        let tests =
            if count == 1 { "1 test needs".to_owned() } else { format!("{count} tests need") };
        let mut known = components::ALL.iter().chain(components::PEERS);
        match known.find(|component| component.variable == needs) {
            Some(component) => format!("{tests} {flag}{} ({needs})", component.name),
            None => format!("{tests} {needs}"),
        }
    };
    counts.into_iter().map(line).collect()
}

pub(super) fn duration(duration: Duration) -> String {
    match duration.as_secs() {
        0..60 => format!("{:.1} s", duration.as_secs_f64()),
        seconds => format!("{} min {:02} s", seconds / 60, seconds % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn results() -> [SuiteResult; 2] {
        let suite = |name: &str, skipped: &[(&str, &str)]| SuiteResult {
            name: name.to_owned(),
            skipped: skipped.iter().map(|&(test, needs)| (test.into(), needs.into())).collect(),
            ..SuiteResult::default()
        };
        [
            suite("hub", &[("a", "COUNTERPART_CAMARA"), ("b", "a second shard")]),
            suite("cli", &[("a", "COUNTERPART_CAMARA")]),
        ]
    }

    #[test]
    fn the_ten_slowest_suites_are_listed_slowest_first() {
        let suite = |seconds| SuiteResult {
            name: format!("suite {seconds}"),
            duration: Duration::from_secs(seconds * 10),
            cpu: Duration::from_secs(seconds),
            ..SuiteResult::default()
        };
        let lines = slowest_suites(&(1..=12).map(suite).collect::<Vec<_>>());

        assert_eq!(lines.len(), 10);
        assert_eq!(lines[0], " 2 min 00 s, CPU      12.0 s  suite 12");
        assert_eq!(lines[9], "     30.0 s, CPU       3.0 s  suite 3");
    }

    #[test]
    fn each_skipped_test_is_named_with_its_suite_and_what_it_needs() {
        assert_eq!(
            skipped_tests(&results()),
            [
                "cli: a (COUNTERPART_CAMARA)",
                "hub: a (COUNTERPART_CAMARA)",
                "hub: b (a second shard)"
            ]
        );
    }

    #[test]
    fn skipped_tests_have_one_line_for_each_missing_thing() {
        let results = results();

        assert_eq!(
            missing(&results, &Arguments::default()),
            [
                "2 tests need `--all` and CAMARA documents (COUNTERPART_CAMARA)",
                "1 test needs a second shard"
            ]
        );
        assert_eq!(
            missing(&results[1..], &Arguments { all: true, ..Arguments::default() }),
            ["1 test needs CAMARA documents (COUNTERPART_CAMARA)"]
        );
    }
}
