//! The repository's own commands: `cargo xtask --help`.

mod bench;
mod book;
mod components;
mod corpus;
mod cost;
mod demo;
mod regenerate;
mod release;
mod selections;
mod soak;
mod test;
mod tidy;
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
    Test(test::Arguments),
    /// Generate `generated/` and `docs/contracts/` from `contracts/`.
    Regenerate(regenerate::Arguments),
    /// Start a system on this machine, with sample data.
    Up(up::Arguments),
    /// Check the rules of this repository that neither the compiler nor clippy knows.
    Tidy,
    /// Check that the commands of the README compile with only the packages that they select.
    CheckReadme,
    /// Measure generated code against handwritten code, and how long generating and compiling take.
    Bench(bench::Arguments),
    /// Generate and compile all documents of a folder, and print a table.
    Corpus(corpus::Arguments),
    /// Run in full what `test` only samples, and repeat the tests that stop or overload a running
    /// service.
    Soak(soak::Arguments),
    /// Check the version number, advisories, the public API, the features of each package, and
    /// installations from packaged crates and from git.
    ReleaseCheck(release::Arguments),
    /// Build the optimised command, the plugin host or a provider, and pack it into an archive with
    /// a checksum.
    Dist(release::dist::Arguments),
    /// Build the manual as a book with search, and check its links.
    Book(book::Arguments),
    #[command(hide = true)]
    CorpusDocument(corpus::DocumentArguments),
    #[command(hide = true)]
    BenchStep(bench::StepArguments),
}

fn main() -> ExitCode {
    let result = match Arguments::parse().command {
        Command::Demo => demo::run(),
        Command::Test(arguments) => test::run(&arguments),
        Command::Regenerate(arguments) => regenerate::run(&arguments),
        Command::Up(arguments) => up::run(&arguments),
        Command::Tidy => tidy::run(),
        Command::CheckReadme => selections::check_readme(),
        Command::Bench(arguments) => bench::run(&arguments),
        Command::Corpus(arguments) => corpus::run(&arguments),
        Command::Soak(arguments) => soak::run(&arguments),
        Command::ReleaseCheck(arguments) => release::run(&arguments),
        Command::Dist(arguments) => release::dist::run(&arguments),
        Command::Book(arguments) => book::run(&arguments),
        Command::CorpusDocument(arguments) => corpus::run_document(&arguments),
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
