//! The result of comparing records with contracts.

use std::collections::BTreeSet;
use std::fmt;

use counterpart_diagnostic::render::escape;

/// The coverage status of every error. `Display` prints the missing errors, the ignored handlers
/// and a summary for each contract.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Report {
    /// The contracts, in the order they were added.
    pub contracts: Vec<ContractReport>,
    /// Notes on why errors may be missing, handlers that may be test doubles, and unused
    /// exemptions.
    pub notes: Vec<String>,
    /// The user has chosen the handlers, so an ignored one need not be a test double.
    pub(super) has_handler_paths: bool,
}

/// Error coverage for one contract.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ContractReport {
    /// The name of the contract.
    pub name: String,
    /// The errors, in operation order.
    pub pairs: Vec<Pair>,
    /// The handler types whose errors were counted.
    pub counted: BTreeSet<String>,
    /// Handler types that sent errors, but look like test doubles or are outside the given paths.
    pub ignored: BTreeSet<String>,
}

/// An operation paired with one of its errors.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Pair {
    /// The operation ID, or the service and method name, such as `shop.v1.Orders/Place`.
    pub operation: String,
    /// For HTTP, this is `404`, `4XX`, `default`, or a status with its code. For gRPC, it is the
    /// name of the error.
    pub error: String,
    /// Whether the tests triggered this error.
    pub state: State,
    /// Whether the runtime sends this error without calling a handler, as it does for invalid
    /// requests.
    pub is_rejection: bool,
}

/// The coverage status of one error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum State {
    /// A server sent this error.
    #[doc(alias = "Triggered", alias = "Covered")]
    Provoked,
    /// No server sent this error.
    Missing,
    /// No server sent this error, but it's exempt.
    Exempt,
    /// An HTTP server sent this error, even though the operation doesn't declare it.
    Undeclared,
}

impl Report {
    /// Returns `true` if every declared error was triggered or is exempt.
    pub fn is_complete(&self) -> bool {
        self.contracts.iter().all(|contract| contract.count(State::Missing) == 0)
    }

    /// Lists the errors in the given state, along with their contract and operation:
    /// `shop Buy 409 sold_out`.
    pub fn lines(&self, state: State) -> Vec<String> {
        self.contracts.iter().flat_map(|contract| contract.lines(state)).collect()
    }
}

impl ContractReport {
    fn count(&self, state: State) -> usize {
        self.pairs.iter().filter(|pair| pair.state == state).count()
    }

    fn lines(&self, state: State) -> Vec<String> {
        self.pairs
            .iter()
            .filter(|pair| pair.state == state)
            .map(|pair| pair.line(&self.name))
            .collect()
    }
}

impl Pair {
    pub(super) fn line(&self, contract: &str) -> String {
        escape(&format!("{contract} {} {}", self.operation, self.error)).into_owned()
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let reason = if self.has_handler_paths { "outside `--handlers`" } else { "a test double" };
        for contract in &self.contracts {
            let missing = contract.pairs.iter().filter(|pair| pair.state == State::Missing);
            let (rejections, of_handlers): (Vec<&Pair>, Vec<&Pair>) =
                missing.partition(|pair| pair.is_rejection);
            for pair in of_handlers {
                writeln!(f, "missing: {}", pair.line(&contract.name))?;
            }
            if !rejections.is_empty() {
                writeln!(f, "sent by the runtime, for example for invalid requests:")?;
            }
            for pair in rejections {
                writeln!(f, "missing: {}", pair.line(&contract.name))?;
            }

            for handler in &contract.ignored {
                writeln!(f, "ignored as {reason}: {} {}", escape(&contract.name), escape(handler))?;
            }
            let [provoked, missing, exempt] =
                [State::Provoked, State::Missing, State::Exempt].map(|state| contract.count(state));
            let declared = provoked + missing + exempt;
            let excused = if exempt > 0 { format!(", {exempt} exempt") } else { String::new() };
            writeln!(
                f,
                "{}: {provoked} of {declared} declared errors triggered{excused}",
                escape(&contract.name)
            )?;
        }
        Ok(())
    }
}

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Provoked => "provoked",
            Self::Missing => "missing",
            Self::Exempt => "exempt",
            Self::Undeclared => "undeclared",
        })
    }
}
