//! Runs a program under callgrind, and reads the profile.
//!
//! The child calls [`checkpoint`] after its warm-up and after the measured work. Callgrind writes a
//! file at each call, so the second file has only the measured work, of all threads.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};

use crate::Outcome;
use crate::listening::Remote;

/// Ends a part of the profile. Callgrind finds this function by its name.
#[inline(never)]
pub fn checkpoint() {
    // The constant keeps the compiler from merging this function with another empty one.
    std::hint::black_box("checkpoint");
}

/// The warm-up before a number of measured repetitions. It fills caches, and grows buffers to their
/// final size.
pub fn warm_up(repetitions: u32) -> u32 {
    repetitions / 4
}

/// Does some work in rounds, with a checkpoint after the warm-up and after the repetitions.
pub fn repeat<T>(repetitions: u32, mut work: impl FnMut() -> T) {
    for times in [warm_up(repetitions), repetitions] {
        for _ in 0..times {
            std::hint::black_box(work());
        }
        checkpoint();
    }
}

pub fn is_installed() -> bool {
    Command::new("valgrind").arg("--version").output().is_ok_and(|output| output.status.success())
}

/// A child process under callgrind. Dropping it stops the process and removes its files.
#[derive(Debug)]
pub struct Run {
    child: Child,
    folder: PathBuf,
}

impl Run {
    /// Starts this program again.
    pub fn start(arguments: &[&str]) -> Outcome<Self> {
        Self::start_program(&std::env::current_exe()?, arguments)
    }

    pub fn start_program(program: &Path, arguments: &[&str]) -> Outcome<Self> {
        let program = std::path::absolute(program)?;
        let folder = program.with_file_name(format!("callgrind-{}", std::process::id()));
        std::fs::create_dir_all(&folder)?;
        let mut command = Command::new("valgrind");
        command.args([
            "--tool=callgrind",
            "--quiet",
            "--compress-strings=no",
            "--callgrind-out-file=profile",
        ]);
        command.arg("--dump-before=*::callgrind::checkpoint").arg(program).args(arguments);
        match command.current_dir(&folder).stdin(Stdio::piped()).stdout(Stdio::piped()).spawn() {
            Ok(child) => Ok(Self { child, folder }),
            Err(error) => {
                std::fs::remove_dir(&folder)?;
                Err(format!("cannot start valgrind: {error}").into())
            }
        }
    }

    /// Measures a child that's a server. `connect` creates a client for its address, and `send`
    /// sends a number of requests with that client: first the warm-up, and then the `repetitions`.
    pub fn profile_server<C>(
        mut self,
        repetitions: u32,
        connect: impl FnOnce(SocketAddr) -> Outcome<C>,
        send: impl Fn(&mut C, u32) -> Outcome,
    ) -> Outcome<Profile> {
        let pipes = self.child.stdin.take().zip(self.child.stdout.take());
        let (input, output) = pipes.ok_or("the server has no pipes")?;
        let mut server = Remote::new(input, output)?;
        let mut client = connect(server.address)?;

        for times in [warm_up(repetitions), repetitions] {
            send(&mut client, times)?;
            server.checkpoint()?;
        }
        drop(server);
        self.finish(repetitions)
    }

    /// Waits for the child, which did its work `repetitions` times between the two checkpoints.
    pub fn finish(mut self, repetitions: u32) -> Outcome<Profile> {
        let status = self.child.wait()?;
        if !status.success() {
            return Err(format!("the measured process failed: {status}").into());
        }
        let text = std::fs::read_to_string(self.folder.join("profile.2"));
        let text = text.map_err(|error| {
            format!("callgrind wrote no profile; is the program stripped? {error}")
        })?;
        Ok(Profile { text, repetitions })
    }
}

impl Drop for Run {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
        let _ = std::fs::remove_dir_all(&self.folder);
    }
}

#[derive(Debug)]
pub struct Profile {
    text: String,
    repetitions: u32,
}

/// The average cost of one repetition.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Counts {
    /// In user space.
    pub instructions: f64,
    /// Calls of `malloc`, `realloc` and their relatives.
    pub allocations: f64,
}

const ALLOCATORS: [&str; 4] = ["malloc", "calloc", "realloc", "posix_memalign"];

/// Returns true if a call asks glibc or mimalloc for memory. The functions of mimalloc also call
/// each other, which does not count.
fn is_allocation(calling: &str, called: &str) -> bool {
    let is_of_mimalloc = |name: &str| name.trim_start_matches('_').starts_with("mi_");
    ALLOCATORS.contains(&called)
        || (is_of_mimalloc(called) && called.contains("alloc") && !is_of_mimalloc(calling))
}

impl Profile {
    pub fn save(&self, path: &Path) -> Outcome {
        // Calls that began before the checkpoint have the count 0. `callgrind_annotate` would add
        // their inclusive cost to the caller's self cost, and show one function with 100 %.
        let text = self.text.replace("\ncalls=0 ", "\ncalls=1 ");
        let saved = path
            .parent()
            .map_or(Ok(()), std::fs::create_dir_all)
            .and_then(|()| std::fs::write(path, text));
        Ok(saved.map_err(|error| format!("cannot write {}: {error}", path.display()))?)
    }

    pub fn counts(&self) -> Outcome<Counts> {
        let mut instructions = None;
        let mut allocations = 0.0;
        let mut function = "";
        let mut callee = "";
        for line in self.text.lines() {
            if let Some(total) = line.strip_prefix("totals:") {
                instructions = Some(first_number(total)?);
            } else if let Some(name) = line.strip_prefix("fn=") {
                function = name;
            } else if let Some(name) = line.strip_prefix("cfn=") {
                // Symbols may have a version, as in `malloc@@GLIBC_2.2.5`, or a depth of recursion,
                // as in `malloc'2`.
                callee = name.split(['@', '\'']).next().unwrap_or(name);
            } else if let Some(calls) = line.strip_prefix("calls=")
                && is_allocation(function, callee)
            {
                allocations += first_number(calls)?;
            }
        }
        let instructions = instructions.ok_or("the profile has no line `totals:`")?;
        let repetitions = f64::from(self.repetitions);
        Ok(Counts {
            instructions: instructions / repetitions,
            allocations: allocations / repetitions,
        })
    }
}

fn first_number(text: &str) -> Outcome<f64> {
    let number = text.split_whitespace().next().and_then(|number| number.parse().ok());
    Ok(number.ok_or_else(|| format!("expected a number in the profile, found `{text}`"))?)
}

#[cfg(test)]
mod tests {
    use super::{Counts, Profile};

    #[test]
    fn counts_are_averages_and_include_only_calls_of_the_allocator() {
        let text = "fn=main\ncfn=malloc\ncalls=6 0\n0 90\ncfn=free\ncalls=6 0\n0 60\ncfn=realloc@@GLIBC_2.2.5\ncalls=2 0\n0 50\n\
                    fn=malloc\ncfn=_int_malloc\ncalls=4 0\n0 40\n\ntotals: 300\n";
        let counts = Profile { text: text.to_owned(), repetitions: 2 }.counts().unwrap();
        assert_eq!(counts, Counts { instructions: 150.0, allocations: 4.0 });
    }

    #[test]
    fn calls_within_mimalloc_are_no_further_allocations() {
        let text = "fn=main\ncfn=mi_realloc\ncalls=3 0\n0 90\ncfn=mi_free\ncalls=1 0\n0 9\n\
                    fn=mi_realloc\ncfn=_mi_malloc_generic\ncalls=2 0\n0 40\n\ntotals: 99\n";
        let counts = Profile { text: text.to_owned(), repetitions: 1 }.counts().unwrap();
        assert_eq!(counts, Counts { instructions: 99.0, allocations: 3.0 });
    }

    #[test]
    fn a_truncated_profile_is_an_error() {
        assert!(Profile { text: "fn=main\n0 10\n".to_owned(), repetitions: 1 }.counts().is_err());
    }
}
