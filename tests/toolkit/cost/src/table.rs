//! Counts both sides of each case under callgrind, and prints the results as a table.

use std::path::PathBuf;

use clap::ValueEnum;

use crate::Outcome;
use crate::callgrind::{self, Counts, Profile};

/// The arguments that all measuring programs take.
#[derive(Debug, clap::Args)]
pub struct Selection {
    /// Only measurements whose name contains this text.
    #[arg(long, value_name = "TEXT")]
    only: Option<String>,
    /// Keep the profiles in this folder, for `callgrind_annotate`.
    #[arg(long, value_name = "FOLDER")]
    keep: Option<PathBuf>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, ValueEnum)]
pub enum Side {
    Ours,
    Baseline,
}

/// A line of the table.
pub struct Case {
    pub name: String,
    /// The highest acceptable ratio of instructions.
    pub aim: Option<f64>,
    pub profile: Box<dyn Fn(Side) -> Outcome<Profile>>,
}

impl Selection {
    pub fn contains(&self, name: &str) -> bool {
        self.only.as_ref().is_none_or(|only| name.contains(only))
    }

    /// Prints a table of the selected cases, if there are any. A bad ratio is no failure.
    pub fn count(&self, title: &str, mut cases: Vec<Case>) -> Outcome {
        cases.retain(|case| self.contains(&case.name));
        if cases.is_empty() || !begin_table(title) {
            return Ok(());
        }
        println!("{:<28}{:^44}{:^22}", "", "instructions", "allocations");
        println!(
            "{:<28}{:>11}{:>11}{:>7}{:>6}{:9}{:>11}{:>11}",
            "", "ours", "baseline", "ratio", "aim", "", "ours", "baseline"
        );
        cases.iter().try_for_each(|case| {
            self.row(case).map_err(|error| format!("{}: {error}", case.name).into())
        })
    }

    fn row(&self, case: &Case) -> Outcome {
        let ours = self.counts(case, Side::Ours)?;
        let baseline = self.counts(case, Side::Baseline)?;
        let ratio = ours.instructions / baseline.instructions;
        let aim = case.aim.map_or_else(|| "-".to_owned(), |aim| format!("{aim:.2}"));
        let verdict = case.aim.map_or("", |aim| if ratio <= aim { "met" } else { "not met" });
        println!(
            "{:<28}{:>11.0}{:>11.0}{ratio:>7.3}{aim:>6}  {verdict:<7}{:>11.1}{:>11.1}",
            case.name,
            ours.instructions,
            baseline.instructions,
            ours.allocations,
            baseline.allocations
        );
        Ok(())
    }

    fn counts(&self, case: &Case, side: Side) -> Outcome<Counts> {
        self.keep_and_count(&case.name, &argument(&side), &(case.profile)(side)?)
    }

    /// Saves a profile if `--keep` asks for that, and returns its counts.
    pub fn keep_and_count(&self, case: &str, side: &str, profile: &Profile) -> Outcome<Counts> {
        if let Some(folder) = &self.keep {
            profile.save(&folder.join(format!("{case}.{side}.callgrind")))?;
        }
        profile.counts()
    }
}

/// Prints the title of a table of counts. Returns false if nothing can be counted.
pub fn begin_table(title: &str) -> bool {
    println!("\n{title}");
    let can_count = callgrind::is_installed();
    if !can_count {
        println!("instructions and allocations are not counted, because valgrind is not installed");
    }
    can_count
}

/// The spelling of a value on the command line.
pub fn argument(value: &impl ValueEnum) -> String {
    value.to_possible_value().map_or_default(|value| value.get_name().to_owned())
}
