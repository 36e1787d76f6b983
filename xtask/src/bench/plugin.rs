//! Measures the launcher and the plugin SDK, next to a host and a provider that use go-plugin.

use std::process::Command;

use super::Arguments;
use crate::components;
use crate::cost::Cost;
use crate::workspace::{Outcome, cargo, output, run as run_command, target};

const CALLS: u32 = 5_000;
const EVENTS: u32 = 200_000;

/// Languages, and the names of the programs in `target/release`.
const HOSTS: [(&str, &str); 2] = [("Rust", "counterpart-bench-plugin"), ("Go", "go/host")];
const PROVIDERS: [(&str, &str); 2] = [("Rust", "counterpart-test-provider"), ("Go", "go/provider")];

pub(super) fn run(arguments: &Arguments) -> Outcome {
    let go = components::ALL.iter().find(|component| component.variable == "COUNTERPART_GO");
    let Some(go) = go.and_then(components::Component::find) else {
        println!("\nplugins are not measured, because Go is not installed");
        return Ok(());
    };
    let programs = target().join("release");
    let rust_programs = ["--bin", "counterpart-bench-plugin", "--bin", "counterpart-test-provider"];
    run_command(
        cargo()
            .args(["build", "--release", "--quiet", "--package", "counterpart-plugin-tests"])
            .args(rust_programs),
    )?;
    let build = ["build", "-C", "tests/plugin/go", "-buildvcs=false", "-o"];
    run_command(
        Command::new(go).args(build).arg(programs.join("go/")).args(["./host", "./provider"]),
    )?;

    let rounds = if arguments.quick { 1 } else { 5 };
    println!("\nplugins over mutual TLS: {CALLS} calls and {EVENTS} events, best of {rounds}");
    println!("host  provider  median call  events per second  CPU time of both");
    for (host_language, host) in HOSTS {
        for (provider_language, provider) in PROVIDERS {
            let mut command = Command::new(programs.join(host));
            command.arg(programs.join(provider)).args([CALLS.to_string(), EVENTS.to_string()]);
            let [call, events, cpu] = best_seconds(&mut command, rounds)?;
            let call = call * 1e6;
            let rate = f64::from(EVENTS) / events;
            println!(
                "{host_language:<5} {provider_language:<9} {call:>8.0} µs {rate:>18.0} \
                 {cpu:>15.2} s"
            );
        }
    }
    Ok(())
}

/// The minimum of the two times that a host prints, and of the CPU time of host and provider.
fn best_seconds(host: &mut Command, rounds: u32) -> Outcome<[f64; 3]> {
    let mut best = [f64::INFINITY; 3];
    for _ in 0..rounds {
        let (text, cost) = Cost::children(|| output(host))?;
        let times: Vec<f64> =
            text?.split_whitespace().filter_map(|time| time.parse().ok()).collect();
        let [call, events] = times[..] else {
            return Err("expected two numbers from the host".to_owned());
        };
        best = [best[0].min(call), best[1].min(events), best[2].min(cost.seconds)];
    }
    Ok(best)
}
