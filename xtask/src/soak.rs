//! `cargo xtask soak`: runs in full what other runs only sample or omit, then repeats the tests
//! that stop or overload a service.

use std::time::{Duration, Instant};

use clap::ValueEnum;

use crate::selections;
use crate::test::{self, Part};
use crate::workspace::Outcome;

#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    /// Only test this part of the repository.
    part: Option<Part>,
    /// How long to repeat the tests of each system at least.
    #[arg(long, default_value_t = 30)]
    minutes: u64,
}

/// Tests that are repeated with other seeds.
struct Campaign {
    filters: &'static [&'static str],
    least_rounds: u64,
}

impl Campaign {
    fn of_part(part: Part) -> Option<Self> {
        match part {
            Part::Toolkit => None,
            // Ten kills in each round.
            Part::Hub => Some(Self { filters: &["replicas::kills"], least_rounds: 20 }),
            // 10,000 mutations for each test in all.
            Part::Plugin => Some(Self { filters: &["mutations::", "model::"], least_rounds: 40 }),
            Part::ProviderBundles => Some(Self { filters: &["crash::"], least_rounds: 1 }),
            Part::Provisioner => Some(Self { filters: &["kills::", "model::"], least_rounds: 100 }),
        }
    }
}

/// `cargo xtask soak`
pub(crate) fn run(arguments: &Arguments) -> Outcome {
    if arguments.part.is_none() {
        selections::check_readme()?;
    }

    let variables = [("COUNTERPART_SOAK", "1".into())].into();
    test::run(&test::Arguments {
        all: true,
        part: arguments.part,
        variables,
        ..test::Arguments::default()
    })?;

    let parts = arguments.part.as_ref().map_or(Part::value_variants(), std::slice::from_ref);
    parts.iter().try_for_each(|part| repeat(*part, Duration::from_mins(arguments.minutes)))
}

fn repeat(part: Part, least_time: Duration) -> Outcome {
    let Some(Campaign { filters, least_rounds }) = Campaign::of_part(part) else { return Ok(()) };
    let mut tests = test::Arguments { all: true, part: Some(part), ..test::Arguments::default() };
    tests.variables.insert("COUNTERPART_SOAK", "1".into());
    let begun = Instant::now();
    let mut rounds = 0;
    while rounds < least_rounds || begun.elapsed() < least_time {
        tests.variables.insert("COUNTERPART_SEED", rounds.to_string().into());
        for filter in filters {
            tests.filter = Some((*filter).to_owned());
            test::run(&tests)
                .map_err(|error| format!("{error}\nwith COUNTERPART_SEED={rounds}"))?;
        }
        rounds += 1;
        println!("{rounds} rounds passed in {} minutes", begun.elapsed().as_secs() / 60);
    }
    Ok(())
}
