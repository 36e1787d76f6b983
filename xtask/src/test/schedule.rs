//! Runs several suites at a time, the longest first.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::Duration;

use super::suite::{Suite, SuiteResult};
use super::{Arguments, Variables, report};
use crate::workspace::{Outcome, processors, target};

/// The longest time without a line of progress.
const SILENCE: Duration = Duration::from_secs(30);

/// Seconds that each suite took in the last run, by its name.
type Durations = BTreeMap<String, u64>;

pub(super) fn run_all(
    mut suites: Vec<Suite>,
    arguments: &Arguments,
    variables: &Variables,
) -> Outcome<Vec<SuiteResult>> {
    let logs = target().join("test-logs");
    std::fs::create_dir_all(&logs).map_err(|error| format!("{}: {error}", logs.display()))?;
    let record = logs.join(if arguments.all { "durations-all.json" } else { "durations.json" });
    let mut durations: Durations =
        serde_json::from_slice(&std::fs::read(&record).unwrap_or_default()).unwrap_or_default();
    // Without a record, the tests of the whole toolkit are likely to take longest, and then those
    // of whole systems.
    suites.sort_by_key(|suite| {
        let guess = [suite.folder.ends_with("tests/toolkit"), suite.name.starts_with("tests/")];
        Reverse((durations.get(&suite.name).copied(), guess))
    });

    // Many suites mostly wait: for a timeout, a lease, or the lock of a build folder.
    let jobs = arguments.jobs.map_or(processors() + 2, Into::into);
    println!(
        "running {} suites, {jobs} at a time, with their output in {}",
        suites.len(),
        logs.display()
    );
    let started = AtomicUsize::new(0);
    let results = std::thread::scope(|scope| {
        let (sender, receiver) = mpsc::channel();
        for sender in std::iter::repeat_n(sender, jobs) {
            let suites = &suites;
            let started = &started;
            let logs = &logs;
            scope.spawn(move || {
                while let Some(suite) = suites.get(started.fetch_add(1, Ordering::Relaxed)) {
                    let result = suite.run(arguments, variables, logs);
                    if sender
                        .send(result.map_err(|error| format!("{}: {error}", suite.name)))
                        .is_err()
                    {
                        return;
                    }
                }
            });
        }
        collect(&receiver, &suites, &started)
    })?;

    if arguments.filter.is_none() {
        durations
            .extend(results.iter().map(|result| (result.name.clone(), result.duration.as_secs())));
        // The record only improves the order of the next run.
        let _ = std::fs::write(record, serde_json::json!(durations).to_string());
    }
    Ok(results)
}

/// Prints each result as it arrives, and in a pause the suites that are still running.
fn collect(
    receiver: &Receiver<Outcome<SuiteResult>>,
    suites: &[Suite],
    started: &AtomicUsize,
) -> Outcome<Vec<SuiteResult>> {
    let mut results: Vec<SuiteResult> = Vec::new();
    loop {
        match receiver.recv_timeout(SILENCE) {
            Ok(result) => {
                let result = result?;
                report::progress(&result, results.len() + 1, suites.len());
                results.push(result);
            }
            Err(RecvTimeoutError::Timeout) => {
                let names = suites
                    .iter()
                    .take(started.load(Ordering::Relaxed))
                    .map(|suite| suite.name.as_str());
                let running: Vec<&str> =
                    names.filter(|name| results.iter().all(|done| done.name != *name)).collect();
                println!("          still running: {}", running.join(", "));
            }
            Err(RecvTimeoutError::Disconnected) => return Ok(results),
        }
    }
}
