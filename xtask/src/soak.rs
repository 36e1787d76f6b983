//! `cargo xtask soak`: repeats the tests that stop or overload a running service, each time with other timing.

use std::time::{Duration, Instant};

use crate::workspace::{Outcome, cargo, run as run_command};

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    system: System,
    /// How long to repeat the tests at least.
    #[arg(long, default_value_t = 30)]
    minutes: u64,
}

/// The systems that have such tests.
#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum System {
    Hub,
    Plugin,
    ProviderBundles,
    Provisioner,
}

impl System {
    /// The package, and the module of its tests that is repeated.
    fn tests(self) -> (&'static str, &'static str) {
        match self {
            Self::Hub => ("counterpart-hub-tests", "replicas::kills"),
            Self::Plugin => ("counterpart-plugin-launcher-tests", "mutations::"),
            Self::ProviderBundles => ("counterpart-process-tests", "crash::"),
            Self::Provisioner => ("counterpart-provisioner-process-tests", "kills::"),
        }
    }

    /// The least number of rounds.
    fn rounds(self) -> u64 {
        match self {
            // Ten kills in each.
            Self::Hub => 20,
            // 10,000 mutations for each test.
            Self::Plugin => 40,
            Self::ProviderBundles => 1,
            Self::Provisioner => 100,
        }
    }
}

/// `cargo xtask soak`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    let (package, module) = arguments.system.tests();
    let begun = Instant::now();
    let mut rounds = 0;
    while rounds < arguments.system.rounds() || begun.elapsed() < Duration::from_secs(arguments.minutes * 60) {
        let mut test = cargo();
        test.args(["test", "--quiet", "--package", package, module]);
        // For tests that choose their timing by a seed.
        run_command(test.env("COUNTERPART_SEED", rounds.to_string()))?;
        rounds += 1;
        println!("{rounds} rounds passed in {} minutes", begun.elapsed().as_secs() / 60);
    }
    Ok(())
}
