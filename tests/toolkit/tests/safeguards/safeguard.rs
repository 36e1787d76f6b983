//! A row of the table, and the check that its probe agrees with its cells.

use std::pin::Pin;
use std::sync::{PoisonError, RwLock};

use crate::trial::{Expectation, Trial, Verdict};
use crate::way::Way;

/// `wait_for_writes` counts the whole process's handlers, so its probe must keep the others out.
pub(crate) static PROCESS: RwLock<()> = RwLock::new(());

pub(crate) struct Safeguard {
    /// The row's heading in the manual.
    pub(crate) name: &'static str,
    pub(crate) probe: Probe,
    /// A `match` without `_`, so that a new way doesn't compile until each row has decided.
    pub(crate) cell: fn(Way) -> Cell,
}

/// The manual prints the reasons, so they're whole sentences.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Cell {
    /// The probe passes on each of the way's targets.
    Holds,
    /// The probe fails on each of the way's targets.
    Missing(&'static str),
    /// The probe isn't run.
    NotApplicable(&'static str),
}

pub(crate) enum Probe {
    Parallel(fn(Trial) -> Probing),
    /// No other probe runs at the same time.
    Exclusive(fn(Trial) -> Probing),
}

type Probing = Pin<Box<dyn Future<Output = Verdict>>>;

impl Safeguard {
    pub(crate) fn check(&self) {
        let disagreements = match self.probe {
            Probe::Parallel(probe) => {
                let _shared = PROCESS.read().unwrap_or_else(PoisonError::into_inner);
                self.find_disagreements(probe)
            }
            Probe::Exclusive(probe) => {
                let _exclusive = PROCESS.write().unwrap_or_else(PoisonError::into_inner);
                self.find_disagreements(probe)
            }
        };
        assert!(disagreements.is_empty(), "{}:\n{}", self.name, disagreements.join("\n"));
    }

    fn find_disagreements(&self, probe: fn(Trial) -> Probing) -> Vec<String> {
        let mut disagreements = Vec::new();
        for target in Way::ALL.into_iter().flat_map(Way::targets) {
            let expectation = match (self.cell)(target.way) {
                Cell::Holds => Expectation::Pass,
                Cell::Missing(_) => Expectation::Fail,
                Cell::NotApplicable(_) => continue,
            };

            print!("{target:?}: ");
            let verdict = run(probe(Trial { target, expectation }));
            println!("{verdict:?}");

            match (expectation, verdict) {
                (Expectation::Pass, Ok(())) | (Expectation::Fail, Err(_)) => {}
                (Expectation::Pass, Err(fault)) => {
                    disagreements.push(format!("{target:?}: {fault}"));
                }
                (Expectation::Fail, Ok(())) => {
                    disagreements.push(format!("{target:?}: it holds, so update the cell"));
                }
            }
        }
        disagreements
    }
}

/// Gives a probe its own runtime, whose clock it can move. Dropping the runtime drops the servers,
/// and any handler that's still running.
fn run(probing: Probing) -> Verdict {
    tokio::runtime::Builder::new_current_thread().enable_all().build().unwrap().block_on(probing)
}
