//! Measures the CPU time and the latency of servers, without callgrind.
//!
//! The servers take turns, so that other load on the machine affects all of them.

use std::process::{Child, Command, Stdio};
use std::time::Instant;

use counterpart_cost::Outcome;

use crate::Arguments;
use crate::connection::Connection;
use crate::server::{Load, Program, Remote};

pub(crate) fn compare(arguments: &Arguments) -> Outcome {
    let mut cases = vec![("time-small", Load::Small), ("time-large", Load::Large)];
    cases.retain(|(name, _)| arguments.selection.contains(name));
    if cases.is_empty() {
        return Ok(());
    }
    println!(
        "\nOne request at a time over loopback, in microseconds; CPU time includes the kernel, and is the median of the rounds"
    );
    println!("{:<14}{:<18}{:>10}{:>16}{:>10}{:>10}", "", "", "CPU time", "ours / this", "median", "99 %");
    let rounds = if arguments.quick { 3 } else { 21 };
    for (name, load) in cases {
        let mut servers = start_servers(arguments)?;
        for server in &mut servers {
            server.connection.repeat(&load.request(), load.repetitions())?;
        }
        for _ in 0..rounds {
            servers.iter_mut().try_for_each(|server| server.round(load))?;
        }
        let ours = servers.first().ok_or("there is no server")?;
        servers.iter().for_each(|server| server.print(name, ours));
    }
    Ok(())
}

/// Ours is the first.
fn start_servers(arguments: &Arguments) -> Outcome<Vec<Timed>> {
    let mut programs = Program::in_rust(arguments)?;
    programs.extend(arguments.ogen.clone().map(|path| Program::external("ogen", path)));
    programs.iter().map(Timed::start).collect()
}

/// A server process and its results.
struct Timed {
    name: &'static str,
    process: Child,
    remote: Remote,
    connection: Connection,
    /// The average of each round.
    cpu_times: Vec<f64>,
    latencies: Vec<f64>,
    allocations: Option<f64>,
}

impl Timed {
    fn start(program: &Program) -> Outcome<Self> {
        let (name, mut command) = (program.name, Command::new(&program.path));
        // The server in Go gets one thread, as the others have.
        command.args(&program.arguments).env("GOMAXPROCS", "1");
        let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn()?;
        let (input, output) = process.stdin.take().zip(process.stdout.take()).ok_or("the server has no pipes")?;
        let remote = Remote::new(input, output)?;
        let connection = Connection::open(remote.address)?;
        Ok(Self { name, process, remote, connection, cpu_times: Vec::new(), latencies: Vec::new(), allocations: None })
    }

    fn round(&mut self, load: Load) -> Outcome {
        let (request, times) = (load.request(), load.repetitions() * 3);
        let before = self.remote.checkpoint()?;
        for _ in 0..times {
            let sent = Instant::now();
            self.connection.repeat(&request, 1)?;
            self.latencies.push(sent.elapsed().as_secs_f64() * 1e6);
        }
        let after = self.remote.checkpoint()?;
        let average = |after: f64, before: f64| (after - before) / f64::from(times);
        self.cpu_times.push(average(after.microseconds, before.microseconds));
        self.allocations = after.allocations.zip(before.allocations).map(|(after, before)| average(after, before));
        Ok(())
    }

    fn print(&self, case: &str, ours: &Self) {
        let cpu_time = percentile(&self.cpu_times, 50);
        let (median, slow) = (percentile(&self.latencies, 50), percentile(&self.latencies, 99));
        let allocations = self.allocations.map(|count| format!("  {count:.0} allocations")).unwrap_or_default();
        // Each round is compared with ours of the same turn, when the machine had nearly the same load.
        let ratios: Vec<f64> = ours.cpu_times.iter().zip(&self.cpu_times).map(|(ours, own)| ours / own).collect();
        let ratio = percentile(&ratios, 50);
        println!("{case:<14}{:<18}{cpu_time:>10.1}{ratio:>16.2}{median:>10.0}{slow:>10.0}{allocations}", self.name);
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
