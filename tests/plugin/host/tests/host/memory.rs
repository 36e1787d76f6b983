//! The peak memory of host and provider does not depend on how much a provider sends.

use std::io::{BufRead, BufReader};
use std::time::Duration;

use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::Signal;

use crate::world::{World, check_no_secret, read_until, signal};

/// Peak of resident memory in MB, without the pages of the executable and its libraries.
fn peak(process: &str) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap();
    let kilobytes = |name: &str| -> u64 {
        let line = status.lines().find_map(|line| line.strip_prefix(name)).unwrap();
        line.split_whitespace().next().unwrap().parse().unwrap()
    };
    kilobytes("VmHWM:").saturating_sub(kilobytes("RssFile:") + kilobytes("RssShmem:")) / 1000
}

#[test]
fn endless_events_and_an_endless_log_with_a_reader_that_pauses() {
    let mut world = World::new();
    world.succeed(&["apply", "staging"]);
    world.set("EXAMPLE_NOISE", "logs");
    let mut host = world.command(&["logs", "staging", "--follow"]).spawn().unwrap();
    let processes = [host.id().to_string(), world.recorded("logs ")];
    // Warnings about dropped lines can fill the pipe, which would block the host.
    let stderr = host.stderr.take().unwrap();
    let warnings = std::thread::spawn(move || std::io::read_to_string(stderr).unwrap());
    let mut lines = BufReader::new(host.stdout.take().unwrap()).lines().map(Result::unwrap);
    // Without back-pressure, the provider's events would pile up meanwhile.
    std::thread::sleep(Duration::from_secs(3));
    assert_eq!(lines.by_ref().take(100_000).inspect(|line| check_no_secret(line)).count(), 100_000);
    let peaks = processes.map(|process| peak(&process));
    drop(lines);
    eventually_blocking("the end of the host", || host.try_wait().unwrap());
    assert_eq!(world.finish(host).code, Some(0));
    check_no_secret(&warnings.join().unwrap());
    println!("host and provider: {peaks:?} MB");
    assert!(peaks.iter().all(|peak| *peak < 40));
}

#[test]
fn a_state_of_five_megabytes_in_both_directions() {
    let mut world = World::new();
    world.set("EXAMPLE_PADDING", "5000000");
    world.succeed(&["apply", "staging"]);
    assert!(world.path(".counterpart/stacks.db").metadata().unwrap().len() > 5_000_000);
    world.record();
    world.set("EXAMPLE_WAIT", "apply");
    let mut host = world.command(&["apply", "staging"]).spawn().unwrap();
    read_until(&mut host, "1 of 2");
    let peaks = [peak(&host.id().to_string()), peak(&world.recorded("apply "))];
    signal(&host.id().to_string(), Signal::SIGINT);
    world.finish(host);
    println!("host and provider: {peaks:?} MB");
    assert!(peaks.iter().all(|peak| *peak < 150));
}
