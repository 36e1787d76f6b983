//! Measures the CPU time and the latency of servers, without callgrind.
//!
//! The servers take turns, so that other load on the machine affects all of them. They are also
//! restarted, because two processes of the same program can differ by several percent for as long
//! as they run.

use std::collections::VecDeque;
use std::process::{Child, Command, Stdio};
use std::time::Instant;

use counterpart_cost::Outcome;
use counterpart_cost::connection::Connection;
use counterpart_cost::listening::Remote;

use crate::Arguments;
use crate::server::{ALLOCATOR_NOTE, Load, Program};

/// The rounds between two restarts.
const ROUNDS: usize = 7;

#[derive(Clone, Copy)]
struct Case {
    name: &'static str,
    load: Load,
    /// With one connection, the server sleeps before each request. Ten is the default of wrk; their
    /// responses are read in turn, so the latencies include some waiting in the client.
    connections: u32,
}

const CASES: [Case; 4] = [
    Case { name: "time-small-01", load: Load::Small, connections: 1 },
    Case { name: "time-small-10", load: Load::Small, connections: 10 },
    Case { name: "time-large-01", load: Load::Large, connections: 1 },
    Case { name: "time-large-10", load: Load::Large, connections: 10 },
];

pub(crate) fn compare(arguments: &Arguments) -> Outcome {
    let cases: Vec<Case> =
        CASES.into_iter().filter(|case| arguments.selection.contains(case.name)).collect();
    if cases.is_empty() {
        return Ok(());
    }
    println!(
        "\n1 or 10 connections over loopback, in microseconds; CPU time includes the kernel, and is the median of the rounds"
    );
    println!("{ALLOCATOR_NOTE}");
    println!(
        "{:<14}{:<18}{:>10}{:>16}{:>10}{:>10}",
        "", "", "CPU time", "init's / this", "median", "99 %"
    );
    let mut programs = Program::in_rust(arguments)?;
    programs.extend(arguments.ogen.clone().map(|path| Program::external("ogen", path)));
    let starts = if arguments.quick { 1 } else { 25 };
    for case in cases {
        let mut results: Vec<Samples> = programs.iter().map(|_| Samples::default()).collect();
        for _ in 0..starts {
            take_turns(&programs, case, &mut results)?;
        }
        for (program, samples) in programs.iter().zip(&results) {
            // Ratios refer to the service that a new user gets.
            let from_init = if program.has_system_allocator() {
                Program::SYSTEM_FROM_INIT
            } else {
                Program::FROM_INIT
            };
            let index = programs.iter().position(|program| program.name == from_init);
            let ours = index.and_then(|index| results.get(index)).ok_or("our server is missing")?;
            samples.print(case.name, program.name, ours);
        }
    }
    Ok(())
}

/// Starts all programs, warms them up, and adds their rounds to `results`.
fn take_turns(programs: &[Program], case: Case, results: &mut [Samples]) -> Outcome {
    let mut servers =
        programs.iter().map(|program| Timed::start(program, case)).collect::<Outcome<Vec<_>>>()?;
    for server in &mut servers {
        server.round(case.load, &mut Samples::default())?;
    }
    for _ in 0..ROUNDS {
        for (server, samples) in servers.iter_mut().zip(&mut *results) {
            server.round(case.load, samples)?;
        }
    }
    Ok(())
}

/// A server process.
struct Timed {
    process: Child,
    remote: Remote,
    connections: Vec<Connection>,
    base_path: &'static str,
}

/// The results of all processes of one program.
#[derive(Default)]
struct Samples {
    /// The average of each round.
    cpu_times: Vec<f64>,
    latencies: Vec<f64>,
    allocations: Option<f64>,
}

impl Timed {
    fn start(program: &Program, case: Case) -> Outcome<Self> {
        let mut command = Command::new(&program.path);
        // The server in Go gets one thread, as the others have.
        command.args(&program.arguments).env("GOMAXPROCS", "1");
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let (input, output) =
            process.stdin.take().zip(process.stdout.take()).ok_or("the server has no pipes")?;
        let remote = Remote::new(input, output)?;
        let connections = (0..case.connections)
            .map(|_| Connection::open(remote.address))
            .collect::<Outcome<_>>()?;
        Ok(Self { process, remote, connections, base_path: program.base_path })
    }

    fn round(&mut self, load: Load, samples: &mut Samples) -> Outcome {
        let request = load.request(self.base_path);
        let times = load.repetitions();
        let before = self.remote.checkpoint()?;
        self.send(&request, times, &mut samples.latencies)?;
        let after = self.remote.checkpoint()?;
        let average = |after: f64, before: f64| (after - before) / f64::from(times);
        samples.cpu_times.push(average(after.microseconds, before.microseconds));
        samples.allocations =
            after.allocations.zip(before.allocations).map(|(after, before)| average(after, before));
        Ok(())
    }

    /// Each connection gets its next request as soon as its response is read.
    fn send(&mut self, request: &[u8], mut remaining: u32, latencies: &mut Vec<f64>) -> Outcome {
        let mut turns: VecDeque<_> =
            self.connections.iter_mut().map(|connection| (connection, None)).collect();
        while let Some((connection, sent)) = turns.pop_front() {
            if let Some(sent) = sent {
                connection.read_success()?;
                latencies.push(Instant::elapsed(&sent).as_secs_f64() * 1e6);
            }
            if remaining > 0 {
                remaining -= 1;
                let now = Instant::now();
                connection.write(request)?;
                turns.push_back((connection, Some(now)));
            }
        }
        Ok(())
    }
}

impl Samples {
    fn print(&self, case: &str, name: &str, ours: &Self) {
        let cpu_time = percentile(&self.cpu_times, 50);
        let median = percentile(&self.latencies, 50);
        let slow = percentile(&self.latencies, 99);
        let allocations =
            self.allocations.map_or_default(|count| format!("  {count:.0} allocations"));
        // Each round is compared with ours of the same turn, when the machine had nearly the same
        // load.
        let ratios: Vec<f64> =
            ours.cpu_times.iter().zip(&self.cpu_times).map(|(ours, own)| ours / own).collect();
        let ratio = percentile(&ratios, 50);
        println!(
            "{case:<14}{name:<18}{cpu_time:>10.1}{ratio:>16.3}{median:>10.0}{slow:>10.0}{allocations}"
        );
    }
}

impl Drop for Timed {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// The smallest value that at least `percent` of all values do not exceed.
fn percentile(values: &[f64], percent: usize) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    let rank = (sorted.len() * percent).div_ceil(100);
    sorted.get(rank.saturating_sub(1)).copied().unwrap_or(f64::NAN)
}

#[cfg(test)]
mod tests {
    #[test]
    fn percentiles_are_nearest_ranks() {
        let values: Vec<f64> = (1..=200).rev().map(f64::from).collect();
        let found = [50, 99, 100].map(|percent| super::percentile(&values, percent).to_string());
        assert_eq!(found, ["100", "198", "200"]);
    }
}
