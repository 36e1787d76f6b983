//! The repository's own commands: `cargo xtask --help`.
//!
//! Those that test, measure or start the systems exist only on Unix.

#![cfg_attr(not(unix), expect(dead_code, reason = "only the commands for Unix use it"))]

#[cfg(unix)]
mod bench;
mod book;
#[cfg(unix)]
mod components;
#[cfg(unix)]
mod corpus;
#[cfg(unix)]
mod cost;
mod demo;
#[cfg(unix)]
mod platforms;
mod regenerate;
mod release;
#[cfg(unix)]
mod selections;
#[cfg(unix)]
mod soak;
#[cfg(unix)]
mod test;
mod tidy;
#[cfg(unix)]
mod up;
mod workspace;

use std::process::ExitCode;

use clap::{Parser, Subcommand};

/// The repository's own commands.
#[derive(Debug, Parser)]
#[command(name = "cargo xtask", disable_help_subcommand = true)]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Generate a server and a client, run them, and show a change of the contract that does not
    /// compile.
    Demo,
    /// Run the tests of the toolkit and of all systems.
    ///
    /// A run of one part, or with `--filter`, reuses the build of the whole run, whereas
    /// `cargo test -p` compiles dependencies again for each package. It doesn't build the
    /// integration tests of other parts.
    ///
    /// The part `toolkit` builds no system. It skips the releases' stored data, which
    /// needs the systems; `--all` includes it. Its dependencies have fewer features than in
    /// the whole workspace. So if you also run all tests, cargo compiles many crates a second time.
    ///
    /// The output of each test program is in `target/test-logs`, and the build time of each crate
    /// in `target/cargo-timings`. Each suite reports its CPU time. Builds have no debug
    /// information, which saves time; for a debugger, set `CARGO_PROFILE_DEV_DEBUG=true`.
    ///
    /// If no test ends and nothing is compiled for 20 minutes, the running test programs are
    /// killed, and fail.
    #[cfg(unix)]
    Test(test::Arguments),
    /// Generate `generated/` and `docs/contracts/` from `contracts/`.
    Regenerate(regenerate::Arguments),
    /// Start a system on this machine, with sample data.
    #[cfg(unix)]
    Up(up::Arguments),
    /// Check the rules of this repository that neither the compiler nor clippy knows.
    Tidy,
    /// Check that the commands of the README compile with only the packages that they select.
    ///
    /// Cargo merges the features of a whole workspace, which hides a feature that one package
    /// forgets to enable.
    #[cfg(unix)]
    CheckReadme,
    /// Check that the README's program compiles from a Windows checkout, also for Windows and macOS
    /// if their targets are installed.
    #[cfg(unix)]
    CheckPlatforms(platforms::Arguments),
    /// Measure generated code against handwritten code, and how long generating and compiling take.
    #[cfg(unix)]
    Bench(bench::Arguments),
    /// Generate and compile all documents of a folder, and print a table.
    #[cfg(unix)]
    Corpus(corpus::Arguments),
    /// Run `check-readme` and all that `test` omits or only samples, and repeat the tests that stop
    /// or overload a running service.
    #[cfg(unix)]
    Soak(soak::Arguments),
    /// Check the version number, advisories, the public API, the features of each package, and
    /// installations from packaged crates and from git.
    #[cfg(unix)]
    ReleaseCheck(release::check::Arguments),
    /// Build the optimised command, the plugin host or a provider, and pack it into an archive with
    /// a checksum.
    Dist(release::dist::Arguments),
    /// Build the toolkit and systems books, with search and rustdoc, and check their links.
    Book(book::Arguments),
    #[command(hide = true)]
    #[cfg(unix)]
    CorpusDocument(corpus::DocumentArguments),
    #[command(hide = true)]
    #[cfg(unix)]
    BenchStep(bench::StepArguments),
}

fn main() -> ExitCode {
    let result = match Arguments::parse().command {
        Command::Demo => demo::run(),
        #[cfg(unix)]
        Command::Test(arguments) => test::run(&arguments),
        Command::Regenerate(arguments) => regenerate::run(&arguments),
        #[cfg(unix)]
        Command::Up(arguments) => up::run(&arguments),
        Command::Tidy => tidy::run(),
        #[cfg(unix)]
        Command::CheckReadme => selections::check_readme(),
        #[cfg(unix)]
        Command::CheckPlatforms(arguments) => platforms::run(&arguments),
        #[cfg(unix)]
        Command::Bench(arguments) => bench::run(&arguments),
        #[cfg(unix)]
        Command::Corpus(arguments) => corpus::run(&arguments),
        #[cfg(unix)]
        Command::Soak(arguments) => soak::run(&arguments),
        #[cfg(unix)]
        Command::ReleaseCheck(arguments) => release::check::run(&arguments),
        Command::Dist(arguments) => release::dist::run(&arguments),
        Command::Book(arguments) => book::run(&arguments),
        #[cfg(unix)]
        Command::CorpusDocument(arguments) => corpus::run_document(&arguments),
        #[cfg(unix)]
        Command::BenchStep(arguments) => bench::run_step(&arguments),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            eprintln!("{message}");
            ExitCode::FAILURE
        }
    }
}
