//! The peak memory of host and provider does not depend on how much a provider sends.

use std::io::{BufRead, BufReader};
use std::time::Duration;

use counterpart_test_support::components::soak_tests;
use counterpart_test_support::random::sample_or_all;
use counterpart_test_support::wait::eventually_blocking;
use nix::sys::signal::Signal;

use crate::world::{World, check_no_secret, read_until, signal};

fn kilobytes(process: &str, name: &str) -> u64 {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).unwrap();
    let line = status.lines().find_map(|line| line.strip_prefix(name)).unwrap();
    line.split_whitespace().next().unwrap().parse().unwrap()
}

/// Peak of resident memory in kB, without the pages of the executable and its libraries.
fn peak(process: &str) -> u64 {
    kilobytes(process, "VmHWM:")
        .saturating_sub(kilobytes(process, "RssFile:") + kilobytes(process, "RssShmem:"))
}

/// Allocated memory in kB. Unlike [`peak`], it does not grow when a busy machine evicts pages of
/// the executable.
fn allocated(process: &str) -> u64 {
    kilobytes(process, "RssAnon:") + kilobytes(process, "VmSwap:")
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
    let count = sample_or_all(20_000, 100_000);
    assert_eq!(lines.by_ref().take(count).inspect(|line| check_no_secret(line)).count(), count);
    let peaks = processes.map(|process| peak(&process));
    drop(lines);
    eventually_blocking("the end of the host", || host.try_wait().unwrap());
    assert_eq!(world.finish(host).code, Some(0));
    check_no_secret(&warnings.join().unwrap());
    println!("host and provider: {peaks:?} kB");
    assert!(peaks.iter().all(|peak| *peak < 40_000));
}

/// Reads all events of an `apply`, with two pauses, and returns the most memory that host and
/// provider had in use.
fn read_flood(world: &mut World, count: usize) -> [u64; 2] {
    let gate = world.path(&format!("gate-{count}"));
    world.set("EXAMPLE_GATE", gate.to_str().unwrap());
    world.set("PROVIDER_EVENTS", &count.to_string());
    let mut host = world.command(&["--json", "apply", "staging"]).spawn().unwrap();
    let mut lines = BufReader::new(host.stdout.take().unwrap()).lines().map(Result::unwrap);
    let id = host.id().to_string();
    let mut most = 0;
    for step in 1..=count {
        let line =
            lines.find(|line| line.contains("\"step ") || line.contains("\"failed\"")).unwrap();
        assert!(line.contains(&format!("\"step {step}\"")), "expected step {step}: {line}");
        if step == 1 || step == count / 2 {
            // Without back-pressure, the events would pile up meanwhile, or break the connection.
            std::thread::sleep(Duration::from_secs(2));
            most = most.max(allocated(&id));
        }
    }
    let peaks = [most.max(allocated(&id)), allocated(&world.recorded("flooded "))];
    std::fs::write(gate, "").unwrap();
    assert!(lines.last().unwrap().contains(r#""event":"done""#));
    assert_eq!(world.finish(host).code, Some(0));
    world.record();
    println!("{count} events, host and provider: {peaks:?} kB");
    peaks
}

/// grpc-go sends each event in a separate frame, faster than the host prints them.
#[test]
fn a_flood_of_a_go_provider_reaches_a_reader_that_pauses_in_constant_memory() {
    if !soak_tests() {
        return;
    }
    let Some(mut world) = crate::go::world() else { return };
    world.set("PROVIDER_FAULT", "flood:apply");
    let few = read_flood(&mut world, 10_000);
    let many = read_flood(&mut world, 1_000_000);
    // The margin is for the garbage collector of Go. A million events in memory would need more
    // than 50 MB.
    assert!(few.iter().zip(many).all(|(few, many)| many < few + 8_000), "{few:?}, then {many:?}");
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
    println!("host and provider: {peaks:?} kB");
    assert!(peaks.iter().all(|peak| *peak < 150_000));
}
